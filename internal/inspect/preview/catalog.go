// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings/exploits"
)

// DefaultCatalog is the address of the KEV catalog in config/samples/setup.yaml.
const DefaultCatalog = "https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json"

// downloadTimeout is short, because a firewall can drop the request while the user waits.
const downloadTimeout = 5 * time.Second

// Catalog is the list of known exploited vulnerabilities.
type Catalog struct {
	// Description names the catalog, or the reason why exploits are unknown.
	Description string

	// dataset is nil if exploits are unknown.
	dataset           *exploits.Dataset
	hasDownloadFailed bool
}

// ReadCatalog reads a file or a URL, or nothing if the location is "none". A failed download is no error, but leaves exploits unknown.
func ReadCatalog(ctx context.Context, client *http.Client, location string) (Catalog, error) {
	if location == "none" {
		return Catalog{Description: "Exploits are unknown, because --kev is none."}, nil
	}
	if strings.HasPrefix(location, "https://") || strings.HasPrefix(location, "http://") {
		dataset, err := download(ctx, client, location)
		if err != nil {
			const format = "Exploits are unknown, because the download of the KEV catalog failed: %v. Save a copy of %s and add --kev=FILE."
			return Catalog{Description: fmt.Sprintf(format, err, DefaultCatalog), hasDownloadFailed: true}, nil
		}
		return Catalog{Description: dataset.Description, dataset: dataset}, nil
	}

	file, err := os.Open(location)
	if err != nil {
		return Catalog{}, fmt.Errorf("%w; name a file, an HTTP or HTTPS address, or none", err)
	}
	defer func() { _ = file.Close() }()

	dataset, err := exploits.ReadKEV(file)
	if err != nil {
		return Catalog{}, err
	}
	return Catalog{Description: dataset.Description, dataset: dataset}, nil
}

func download(ctx context.Context, client *http.Client, address string) (*exploits.Dataset, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, downloadTimeout, errors.New("it took more than "+downloadTimeout.String()))
	defer cancel()

	body, err := egress.OpenURL(ctx, client, address)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()

	return exploits.ReadKEV(body)
}
