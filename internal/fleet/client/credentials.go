// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/candor-dev/candor/internal/formats/secrettext"
)

// ErrNoCredentials means that the credentials are missing, incomplete or unreadable.
var ErrNoCredentials = errors.New("no credentials for Fleet Management")

// ErrNotConfigured is the ErrNoCredentials of an installation that has no part of the credentials.
var ErrNotConfigured = fmt.Errorf(
	"%w: create the candor-fleet Secret in the manager's namespace with the keys base-url, username and password", ErrNoCredentials)

// These are the keys in the credentials Secret. In a mounted Secret, each key is a file.
const (
	fileBaseURL  = "base-url"
	fileUsername = "username"
	filePassword = "password"
)

// Credentials holds the URL, username and password for Fleet Management. Printing or marshaling the value reveals only the host.
type Credentials struct {
	// BaseURL must start with "https://". It may end with a service name, as the URLs shown in Grafana do.
	BaseURL string
	// Username is the stack ID, and Password is an access policy token.
	Username, Password string
}

// String returns a description that includes the host but not the username or password.
func (c Credentials) String() string { return "credentials for " + cmp.Or(c.host(), "an unknown host") }

func (c Credentials) host() string {
	address, err := url.Parse(strings.TrimSpace(c.BaseURL))
	if err != nil {
		return ""
	}
	return address.Hostname()
}

// Format implements fmt.Formatter. It prints the result of String regardless of the verb.
func (c Credentials) Format(state fmt.State, _ rune) { _, _ = io.WriteString(state, c.String()) }

// MarshalJSON encodes the result of String as a JSON string.
func (c Credentials) MarshalJSON() ([]byte, error) { return json.Marshal(c.String()) }

// DirectoryCredentials returns a function that loads credentials from the files "base-url", "username" and "password" in dir. The files are
// read on every call. If all three are missing or empty, the function returns fallback.
func DirectoryCredentials(dir string, fallback Credentials) func() (Credentials, error) {
	return func() (Credentials, error) {
		read, err := readDirectory(dir)
		if err != nil {
			return Credentials{}, err
		}
		if read != (Credentials{}) {
			return read, read.checkComplete("the directory "+dir, fileBaseURL, fileUsername, filePassword)
		}
		return fallback, fallback.checkComplete("the environment", "FLEET_MANAGEMENT_BASE_URL", "FLEET_MANAGEMENT_USERNAME", "FLEET_MANAGEMENT_PASSWORD")
	}
}

// readDirectory reads the credential files in dir. If the volume is updated during the read, readDirectory starts over to avoid pairing a
// new username with an old password.
func readDirectory(dir string) (Credentials, error) {
	if dir == "" {
		return Credentials{}, nil
	}
	for {
		// The kubelet updates all files in a volume atomically by replacing the ..data symlink.
		before, _ := os.Readlink(filepath.Join(dir, "..data"))
		read, err := readFiles(dir)
		if after, _ := os.Readlink(filepath.Join(dir, "..data")); after == before {
			return read, err
		}
	}
}

func readFiles(dir string) (Credentials, error) {
	var read Credentials
	for name, value := range map[string]*string{fileBaseURL: &read.BaseURL, fileUsername: &read.Username, filePassword: &read.Password} {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return Credentials{}, fmt.Errorf("%w: %w: make the file readable by the manager's user", ErrNoCredentials, err)
		}
		*value = strings.TrimSpace(secrettext.Decode(content))
		if name == fileBaseURL {
			*value = secrettext.DecodeURL(content)
		}
	}
	return read, nil
}

// checkComplete checks that all fields of c are set. The arguments specify how the error message refers to the source of the credentials
// and to each field.
func (c Credentials) checkComplete(where, baseURL, username, password string) error {
	var missing []string
	for _, field := range []struct{ name, value string }{{baseURL, c.BaseURL}, {username, c.Username}, {password, c.Password}} {
		if strings.TrimSpace(field.value) == "" {
			missing = append(missing, field.name)
		}
	}
	switch len(missing) {
	case 0:
		return nil
	case 3:
		return ErrNotConfigured
	}
	return fmt.Errorf("%w: %s is missing %s", ErrNoCredentials, where, strings.Join(missing, " and "))
}

// stack identifies the stack that the credentials belong to. The URL is ignored because a stack can have several URLs.
func (c Credentials) stack() string { return hash(c.Username) }

// previousStack returns the identifier that earlier versions stored for the stack. It depends on the URL.
func (c Credentials) previousStack() string { return hash(c.BaseURL, c.Username) }

// fingerprint returns a hash of all fields, so that a Client can detect changes without storing the password.
func (c Credentials) fingerprint() string { return hash(c.BaseURL, c.Username, c.Password) }

func hash(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\n")))
	return hex.EncodeToString(sum[:8])
}

// services lists the service names that can appear at the end of a URL copied from Grafana.
var services = []string{"/pipeline.v1.PipelineService", "/collector.v1.CollectorService", "/tenant.v1.TenantService"}

// normalize trims whitespace from all fields and strips any service name from BaseURL. It returns an error if BaseURL is invalid.
func (c Credentials) normalize() (Credentials, error) {
	address, err := url.Parse(strings.TrimSpace(c.BaseURL))
	switch {
	case err != nil:
		return Credentials{}, errors.New("base-url is not a valid URL: use a URL such as https://fleet-management-prod-001.grafana.net")
	case address.Scheme != "https" || address.Hostname() == "":
		return Credentials{}, errors.New("base-url must start with https:// and include a host name")
	case address.User != nil:
		return Credentials{}, errors.New("base-url must not contain a username or password: use the username and password keys instead")
	case address.RawQuery != "" || address.Fragment != "":
		return Credentials{}, errors.New("base-url must not contain ? or #")
	}
	path := strings.TrimRight(address.Path, "/")
	for _, service := range services {
		path = strings.TrimRight(strings.TrimSuffix(path, service), "/")
	}
	c.BaseURL = (&url.URL{Scheme: address.Scheme, Host: address.Host, Path: path}).String()
	c.Username, c.Password = strings.TrimSpace(c.Username), strings.TrimSpace(c.Password)
	return c, nil
}
