// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"go.etcd.io/bbolt"
)

var advisoryLine = regexp.MustCompile(`^(\S+) (\S+) (\S+) (UNKNOWN|LOW|MEDIUM|HIGH|CRITICAL) (\d+(?:\.\d)?) (.+)$`)

// buildDatabase returns version 2 of Trivy's database format, with the advisories in the given file.
func buildDatabase(file string) (v1.Image, error) {
	advisories, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "scaninput")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	path := filepath.Join(dir, "trivy.db")
	db, err := bbolt.Open(path, 0o600, nil)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(db.Update(func(tx *bbolt.Tx) error { return putAdvisories(tx, string(advisories)) }), db.Close()); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	layer, err := buildLayer(map[string][]byte{"trivy.db": content, "metadata.json": []byte(`{"Version":2}`)})
	if err != nil {
		return nil, err
	}
	return mutate.Append(empty.Image, mutate.Addendum{
		Layer: layer, MediaType: "application/vnd.aquasec.trivy.db.layer.v1.tar+gzip",
		Annotations: map[string]string{"org.opencontainers.image.title": "db.tar.gz"},
	})
}

func putAdvisories(tx *bbolt.Tx, advisories string) error {
	type object = map[string]any
	for line := range strings.SplitSeq(strings.TrimSpace(advisories), "\n") {
		fields := advisoryLine.FindStringSubmatch(line)
		if fields == nil {
			return fmt.Errorf("%q is not of the form ID PACKAGE FIXED-VERSION SEVERITY SCORE TITLE", line)
		}
		id, name, fixed, severity, score, title := fields[1], fields[2], strings.TrimPrefix(fields[3], "-"), fields[4], fields[5], fields[6]
		details := object{"Title": title, "Severity": severity, "CVSS": object{"nvd": object{"V3Score": json.Number(score)}}}
		err := errors.Join(put(tx, id, object{"FixedVersion": fixed}, "alpine "+alpineRelease, name), put(tx, id, details, "vulnerability"))
		if err != nil {
			return err
		}
	}
	return nil
}

// put stores value as JSON in nested buckets, which it creates if necessary.
func put(tx *bbolt.Tx, key string, value any, buckets ...string) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	bucket := tx.Cursor().Bucket()
	for _, name := range buckets {
		if bucket, err = bucket.CreateBucketIfNotExists([]byte(name)); err != nil {
			return err
		}
	}
	return bucket.Put([]byte(key), content)
}
