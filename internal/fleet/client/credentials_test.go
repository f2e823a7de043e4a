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
	"github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/fakes/fleetserver"
	"github.com/candor-dev/candor/test/support/golden"
)

func TestDirectoryCredentials(t *testing.T) {
	fromFiles := client.Credentials{BaseURL: "https://fleet.example", Username: "1", Password: "p"}
	environment := client.Credentials{BaseURL: "https://environment.example", Username: "2", Password: "e"}
	for name, test := range map[string]struct {
		files    map[string]string
		fallback client.Credentials
		want     client.Credentials
	}{
		"the directory is complete":     {map[string]string{"base-url": "https://fleet.example\n", "username": "1\n", "password": "p\n"}, environment, fromFiles},
		"the URL is in quotation marks": {map[string]string{"base-url": `"https://fleet.example"`, "username": "1", "password": "p"}, environment, fromFiles},
		"the files have byte order marks": {
			map[string]string{"base-url": "\ufeffhttps://fleet.example", "username": "\ufeff1", "password": "\xff\xfep\x00\r\x00\n\x00"},
			environment, fromFiles,
		},
		"the directory is empty":        {nil, environment, environment},
		"the directory has other files": {map[string]string{"README": "x"}, environment, environment},
		"the directory lacks a file":    {map[string]string{"username": "1", "password": "p"}, environment, client.Credentials{}},
		"the directory has empty files": {map[string]string{"base-url": "https://fleet.example", "username": " \n", "password": ""}, environment, client.Credentials{}},
		"there are no credentials":      {nil, client.Credentials{}, client.Credentials{}},
		"the environment is incomplete": {nil, client.Credentials{BaseURL: "https://fleet.example", Username: "1"}, client.Credentials{}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			dir := t.TempDir()
			for file, content := range test.files {
				g.Expect(os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600)).To(Succeed())
			}
			got, err := client.DirectoryCredentials(dir, test.fallback)()
			if test.want == (client.Credentials{}) {
				g.Expect(err).To(MatchError(client.ErrNoCredentials))
				g.Expect(strings.ReplaceAll(err.Error(), dir, "DIR")).To(golden.Message(t))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got).To(Equal(test.want))
		})
	}
	t.Run("a file cannot be read", func(t *testing.T) {
		g, dir := NewWithT(t), t.TempDir()
		// File modes do not apply to root, but no user can read a directory as a file.
		g.Expect(os.Mkdir(filepath.Join(dir, "password"), 0o700)).To(Succeed())
		_, err := client.DirectoryCredentials(dir, environment)()
		g.Expect(err).To(MatchError(client.ErrNoCredentials))
		g.Expect(err).To(MatchError(HaveSuffix(dir + "/password: is a directory: make the file readable by the manager's user")))
	})
	t.Run("the directory does not exist", func(t *testing.T) {
		got, err := client.DirectoryCredentials(filepath.Join(t.TempDir(), "none"), environment)()
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(got).To(Equal(environment))
	})
}

// mountSecret writes files to dir the way the kubelet does. Each file is a symlink into a directory that is swapped atomically.
func mountSecret(t *testing.T, dir, version string, files map[string]string) {
	t.Helper()
	g := NewWithT(t)
	g.Expect(os.Mkdir(filepath.Join(dir, version), 0o700)).To(Succeed())
	for name, content := range files {
		g.Expect(os.WriteFile(filepath.Join(dir, version, name), []byte(content), 0o600)).To(Succeed())
		if _, err := os.Lstat(filepath.Join(dir, name)); err != nil {
			g.Expect(os.Symlink(filepath.Join("..data", name), filepath.Join(dir, name))).To(Succeed())
		}
	}
	g.Expect(os.Symlink(version, filepath.Join(dir, "..data_tmp"))).To(Succeed())
	g.Expect(os.Rename(filepath.Join(dir, "..data_tmp"), filepath.Join(dir, "..data"))).To(Succeed())
}

func TestTheNextRequestUsesARotatedSecret(t *testing.T) {
	g := NewWithT(t)
	dir := t.TempDir()
	server := fleetserver.New(fleetserver.Options{Username: username, Password: password})
	t.Cleanup(server.Close)
	f := newClient(t, "", newHTTPClient(t, server.CA()), func(o *client.Options) { o.Credentials = client.DirectoryCredentials(dir, client.Credentials{}) })
	files := map[string]string{"base-url": server.URL() + "/pipeline.v1.PipelineService/\n", "username": username + "\n", "password": "outdated\n"}
	mountSecret(t, dir, "..1", files)
	g.Expect(asFault(t, listPipelines(t.Context(), f.Client)).Reason).To(Equal(fleetmanagementv1alpha1.ReasonAuthFailed))
	files["password"] = password
	mountSecret(t, dir, "..2", files)
	g.Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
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
			err := listPipelines(t.Context(), f.Client)
			if want != "" {
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(requested).To(Equal(want + "pipeline.v1.PipelineService/ListPipelines"))
				return
			}
			g.Expect(asFault(t, err).Kind).To(Equal(fault.Wait))
			g.Expect(asFault(t, err).Reason).To(Equal(fleetmanagementv1alpha1.ReasonBaseURLWrong))
			g.Expect(err).To(MatchError(And(ContainSubstring("base-url"), Not(ContainSubstring(password)))))
			g.Expect(requested).To(BeEmpty())
		})
	}
}

func TestThePasswordIsNotPrinted(t *testing.T) {
	secret := client.Credentials{BaseURL: "https://user:" + password + "@fleet.example/?t=" + password, Username: username, Password: password}
	f := newFixture(t, fleetserver.Options{})
	NewWithT(t).Expect(listPipelines(t.Context(), f.Client)).To(Succeed())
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
	NewWithT(t).Expect(secret.String()).To(ContainSubstring("fleet.example"))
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
		"an API error":    echo(400, "application/json", `{"code":"invalid_argument","message":"%s"}`),
		"a gateway error": echo(403, "text/plain", "%s"),
		"a redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "https://user:"+password+"@elsewhere.example/?t="+password, http.StatusTemporaryRedirect)
		},
		"a content type":     echo(200, "text/"+password, "%s"),
		"an invalid message": echo(200, "application/proto", "%s"),
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			url, ca := startServer(t, handler)
			f := newClient(t, url, newHTTPClient(t, ca))
			err := listPipelines(t.Context(), f.Client)
			g.Expect(err).To(HaveOccurred())
			for _, text := range []string{fmt.Sprintf("%+v", err), fmt.Sprint(listPipelines(t.Context(), f.Client)), fmt.Sprint(f.Available()), formatSpans(f)} {
				g.Expect(text).NotTo(Or(ContainSubstring(password), ContainSubstring(basic)))
			}
			for ; err != nil; err = errors.Unwrap(err) {
				g.Expect(err.Error()).NotTo(ContainSubstring(password))
			}
		})
	}
}
