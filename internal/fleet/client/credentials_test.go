// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
)

func TestFolderCredentials(t *testing.T) {
	inFolder := client.Credentials{BaseURL: "https://fleet.example", Username: "1", Password: "p"}
	environment := client.Credentials{BaseURL: "https://environment.example", Username: "2", Password: "e"}
	for name, test := range map[string]struct {
		files    map[string]string
		fallback client.Credentials
		want     client.Credentials
		err      string
	}{
		"the folder is complete":        {map[string]string{"base-url": "https://fleet.example\n", "username": "1\n", "password": "p\n"}, environment, inFolder, ""},
		"the folder is empty":           {nil, environment, environment, ""},
		"the folder has other files":    {map[string]string{"README": "x"}, environment, environment, ""},
		"the folder lacks a file":       {map[string]string{"username": "1", "password": "p"}, environment, client.Credentials{}, "missing base-url"},
		"the folder has empty files":    {map[string]string{"base-url": "https://fleet.example", "username": " \n", "password": ""}, environment, client.Credentials{}, "missing username and password"},
		"there are none":                {nil, client.Credentials{}, client.Credentials{}, "base-url, username and password"},
		"the environment is incomplete": {nil, client.Credentials{BaseURL: "https://fleet.example", Username: "1"}, client.Credentials{}, "missing FLEET_MANAGEMENT_PASSWORD"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			folder := t.TempDir()
			for file, content := range test.files {
				g.Expect(os.WriteFile(filepath.Join(folder, file), []byte(content), 0o600)).To(Succeed())
			}
			got, err := client.FolderCredentials(folder, test.fallback)()
			if test.err != "" {
				g.Expect(err).To(MatchError(client.ErrNoCredentials))
				g.Expect(err).To(MatchError(HaveSuffix(test.err)))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal(test.want))
		})
	}
	t.Run("the folder does not exist", func(t *testing.T) {
		got, err := client.FolderCredentials(filepath.Join(t.TempDir(), "none"), environment)()
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(got).To(Equal(environment))
	})
}

// mount writes files to folder the way the kubelet does. Each file is a symlink into a directory that is swapped atomically.
func mount(t *testing.T, folder, version string, files map[string]string) {
	t.Helper()
	g := NewWithT(t)
	g.Expect(os.Mkdir(filepath.Join(folder, version), 0o700)).To(Succeed())
	for name, content := range files {
		g.Expect(os.WriteFile(filepath.Join(folder, version, name), []byte(content), 0o600)).To(Succeed())
		if _, err := os.Lstat(filepath.Join(folder, name)); err != nil {
			g.Expect(os.Symlink(filepath.Join("..data", name), filepath.Join(folder, name))).To(Succeed())
		}
	}
	g.Expect(os.Symlink(version, filepath.Join(folder, "..data_tmp"))).To(Succeed())
	g.Expect(os.Rename(filepath.Join(folder, "..data_tmp"), filepath.Join(folder, "..data"))).To(Succeed())
}

func TestARenewedSecretIsUsedByTheNextRequest(t *testing.T) {
	g := NewWithT(t)
	folder := t.TempDir()
	server := fleetserver.New(fleetserver.Options{Username: username, Password: password})
	t.Cleanup(server.Close)
	f := newClient(t, "", newHTTPClient(t, server.CA()), func(o *client.Options) { o.Credentials = client.FolderCredentials(folder, client.Credentials{}) })
	files := map[string]string{"base-url": server.URL() + "/pipeline.v1.PipelineService/\n", "username": username + "\n", "password": "outdated\n"}
	mount(t, folder, "..1", files)
	g.Expect(faultOf(t, list(t.Context(), f.Client)).Reason).To(Equal(fleetmanagementv1alpha1.ReasonAuthFailed))
	files["password"] = password
	mount(t, folder, "..2", files)
	g.Expect(list(t.Context(), f.Client)).To(Succeed())
}

func TestBaseURLs(t *testing.T) {
	for baseURL, want := range map[string]string{
		"https://fleet.example":                                       "https://fleet.example/",
		"https://fleet.example/":                                      "https://fleet.example/",
		"https://fleet.example:8443":                                  "https://fleet.example:8443/",
		"https://fleet.example/pipeline.v1.PipelineService/":          "https://fleet.example/",
		"https://fleet.example/collector.v1.CollectorService":         "https://fleet.example/",
		"https://gateway.example/fleet/":                              "https://gateway.example/fleet/",
		"https://gateway.example/fleet/pipeline.v1.PipelineService//": "https://gateway.example/fleet/",
		"http://fleet.example":                                        "",
		"fleet.example":                                               "",
		"https:///fleet":                                              "",
		"https://user:" + password + "@fleet.example":                 "",
		"https://fleet.example/?token=" + password:                    "",
		"https://fleet.example/#" + password:                          "",
		"https://fleet.example:" + password:                           "",
		"https://fleet.example/%zz" + password:                        "",
		password + "://fleet.example":                                 "",
	} {
		t.Run(baseURL, func(t *testing.T) {
			g := NewWithT(t)
			requested := ""
			f := newClient(t, baseURL, &http.Client{Transport: roundTripper(func(request *http.Request) (*http.Response, error) {
				requested = request.URL.String()
				user, secret, _ := request.BasicAuth()
				g.Expect(user + " " + secret).To(Equal(username + " " + password))
				return emptyResponse(http.StatusOK, nil), nil
			})})
			err := list(t.Context(), f.Client)
			if want != "" {
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(requested).To(Equal(want + "pipeline.v1.PipelineService/ListPipelines"))
				return
			}
			g.Expect(faultOf(t, err).Kind).To(Equal(fault.Wait))
			g.Expect(faultOf(t, err).Reason).To(Equal(fleetmanagementv1alpha1.ReasonBaseURLWrong))
			g.Expect(err).To(MatchError(And(HavePrefix("base-url "), Not(ContainSubstring(password)))))
			g.Expect(requested).To(BeEmpty())
		})
	}
}

func TestThePasswordIsNotPrinted(t *testing.T) {
	secret := client.Credentials{BaseURL: "https://user:" + password + "@fleet.example/?t=" + password, Username: username, Password: password}
	f := start(t, fleetserver.Options{})
	NewWithT(t).Expect(list(t.Context(), f.Client)).To(Succeed())
	for name, value := range map[string]any{
		"credentials": secret, "a pointer": &secret, "a struct": struct{ C client.Credentials }{secret}, "a client": f.Client,
	} {
		for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q", "%d", "%x"} {
			NewWithT(t).Expect(fmt.Sprintf(verb, value)).NotTo(ContainSubstring(password), "%s as %s", name, verb)
		}
		text, _ := json.Marshal(value)
		NewWithT(t).Expect(string(text)).NotTo(ContainSubstring(password), name)
		var log strings.Builder
		slog.New(slog.NewJSONHandler(&log, nil)).Info("x", "value", value)
		slog.New(slog.NewTextHandler(&log, nil)).Info("x", "value", value)
		NewWithT(t).Expect(log.String()).NotTo(ContainSubstring(password), name)
	}
	NewWithT(t).Expect(secret.String()).To(Equal("credentials for fleet.example"))
}

func TestErrorsAndSpansDoNotContainThePassword(t *testing.T) {
	const basic = "NDcxMTpodW50ZXIyLWh1bnRlcjI="
	echo := func(status int, contentType, format string) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			_, sent, _ := r.BasicAuth()
			w.Header().Set("Content-Type", contentType)
			w.WriteHeader(status)
			_, _ = fmt.Fprintf(w, format, sent+" "+r.Header.Get("Authorization"))
		}
	}
	for name, handler := range map[string]http.HandlerFunc{
		"an error of the API":   echo(400, "application/json", `{"code":"invalid_argument","message":"%s"}`),
		"an error of a gateway": echo(403, "text/plain", "%s"),
		"a redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "https://user:"+password+"@elsewhere.example/?t="+password, http.StatusTemporaryRedirect)
		},
		"a content type":     echo(200, "text/"+password, "%s"),
		"an invalid message": echo(200, "application/proto", "%s"),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			url, ca := serve(t, handler)
			f := newClient(t, url, newHTTPClient(t, ca))
			err := list(t.Context(), f.Client)
			g.Expect(err).To(HaveOccurred())
			for _, text := range []string{fmt.Sprintf("%+v", err), fmt.Sprint(list(t.Context(), f.Client)), fmt.Sprint(f.Available()), formatSpans(f)} {
				g.Expect(text).NotTo(Or(ContainSubstring(password), ContainSubstring(basic)))
			}
			for ; err != nil; err = errors.Unwrap(err) {
				g.Expect(err.Error()).NotTo(ContainSubstring(password))
			}
		})
	}
}
