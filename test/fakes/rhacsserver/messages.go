// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacsserver

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Workload is a Deployment or another resource with a pod template.
type Workload struct {
	Cluster, Namespace, Kind, Name string
	// UID is the workload's UID in its cluster. If it is empty, a client cannot tell which cluster the workload is in.
	UID        string
	Containers []Container
	// Sensitive is sent in every field in which users can store a secret, such as environment variables and image layers.
	Sensitive string
}

// Container is a container and the scan of its image.
type Container struct {
	Name string
	// Image has the form REGISTRY/REPOSITORY:TAG. Digest is empty if no pod has started.
	Image, Digest string
	// IsImageMissing omits the image from the export, as Central does if it cannot load the image.
	IsImageMissing bool
	// IsClusterLocal is true if only the cluster can pull the image.
	IsClusterLocal bool
	// Scan is nil if the image has not been scanned.
	Scan *Scan
}

// Scan is the result of an image scan.
type Scan struct {
	// OperatingSystem has a form such as "rhel:9". Notes are names from the enum ImageScan.Note.
	OperatingSystem string
	Notes           []string
	Vulnerabilities []Vulnerability
	// CleanPackages lists the packages without vulnerabilities.
	CleanPackages []string
	// DataSource is the ID of the scanner.
	DataSource string
	// Time is the time of the scan in an export. If it is zero, every export looks like a rescan.
	Time time.Time
}

// Vulnerability is a vulnerability in a package.
type Vulnerability struct {
	CVE, Package, Version, FixedBy string
	// Severity is UNKNOWN, LOW, MODERATE, IMPORTANT or CRITICAL.
	Severity string
	// Source and State are names from the enums SourceType and VulnerabilityState. They default to OS and OBSERVED.
	Source, State string
	// Location is the file in which the package was found, such as var/lib/rpm or app/package.json. It has no leading slash.
	Location string
	// Summary describes the vulnerability.
	Summary string
}

func (v Vulnerability) isIn(component message) bool {
	return component["name"] == v.Package && component["version"] == v.Version && component["location"] == v.Location
}

type message = map[string]any

// Result returns the workload as a v1.VulnMgmtExportWorkloadsResponse. As in Central's protobuf JSON, an unset message is null, an empty
// list is present, an unset member of a oneof is absent, and a 64-bit integer is a string.
func (w Workload) Result(now time.Time) map[string]any { return w.result(now, RecordPerName) }

func (w Workload) result(now time.Time, model Model) message {
	containers, images, sent := []any{}, []any{}, map[string]bool{}
	var pods int64
	for _, c := range w.Containers {
		if c.Digest != "" {
			pods = 1
		}
		idV2 := c.idV2(model)
		containers = append(containers, message{
			"id": w.UID + ":" + c.Name, "name": c.Name, "type": "REGULAR", "securityContext": nil, "volumes": []any{},
			"image": message{"id": c.Digest, "idV2": idV2, "name": imageName(c.Image), "notPullable": false, "isClusterLocal": c.IsClusterLocal},
			"config": message{
				"env": []any{message{"key": "PASSWORD", "value": w.Sensitive}}, "command": []any{w.Sensitive}, "args": []any{w.Sensitive},
			},
		})
		if id := cmp.Or(idV2, c.Digest); id != "" && !c.IsImageMissing && !sent[id] {
			images, sent[id] = append(images, c.image(w.Sensitive, c.scanTime(now))), true
		}
	}
	return message{"images": images, "livePods": pods, "deployment": message{
		"id": w.UID, "name": w.Name, "type": w.Kind, "namespace": w.Namespace, "replicas": fmt.Sprint(pods), "inactive": false,
		"clusterId": "id-of-" + w.Cluster, "clusterName": w.Cluster, "containers": containers, "riskScore": 1.5,
		"labels": message{"copied": w.Sensitive}, "annotations": message{"example.com/manifest": w.Sensitive},
	}}
}

// idV2 identifies the record for a name and a digest, in the form of a UUID.
func (c Container) idV2(model Model) string {
	if model == RecordPerDigest || c.Digest == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(c.Image + c.Digest))
	return fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}

func (c Container) scanTime(now time.Time) time.Time {
	if c.Scan == nil || c.Scan.Time.IsZero() {
		return now
	}
	return c.Scan.Time
}

func imageName(image string) message {
	registry, rest, _ := strings.Cut(image, "/")
	rest, _, _ = strings.Cut(rest, "@")
	remote, tag, _ := strings.Cut(rest, ":")
	return message{"registry": registry, "remote": remote, "tag": tag, "fullName": image}
}

func (c Container) image(sensitive string, scanTime time.Time) message {
	image := message{
		"id": c.Digest, "name": imageName(c.Image), "names": []any{imageName(c.Image)}, "priority": "1", "isClusterLocal": c.IsClusterLocal,
		"metadata": message{"v1": message{"layers": []any{message{"instruction": "ENV", "value": sensitive}}}},
		"scan":     nil, "notes": []any{"MISSING_SCAN_DATA", "MISSING_SIGNATURE"},
	}
	if c.Scan == nil {
		return image
	}
	components, notes := []any{}, []any{}
	for _, note := range c.Scan.Notes {
		notes = append(notes, note)
	}
	for _, name := range c.Scan.CleanPackages {
		components = append(components, message{"name": name, "version": "1", "source": "OS", "location": "var/lib/rpm", "vulns": []any{}})
	}
	for _, v := range c.Scan.Vulnerabilities {
		i := slices.IndexFunc(components, func(c any) bool { return v.isIn(c.(message)) })
		if i < 0 {
			i, components = len(components), append(components, message{
				"name": v.Package, "version": v.Version, "source": cmp.Or(v.Source, "OS"), "location": v.Location, "license": nil, "vulns": []any{},
			})
		}
		vulnerability := message{
			"cve": v.CVE, "severity": v.Severity + "_VULNERABILITY_SEVERITY", "state": cmp.Or(v.State, "OBSERVED"), "suppressed": false,
			"summary": v.Summary, "cvss": 7.5, "scoreVersion": "V3", "advisory": nil,
		}
		if v.FixedBy != "" {
			vulnerability["fixedBy"] = v.FixedBy
		}
		component := components[i].(message)
		component["vulns"] = append(component["vulns"].([]any), vulnerability)
	}
	image["notes"], image["scan"] = []any{"MISSING_SIGNATURE"}, message{
		"scanTime": scanTime.UTC().Format(time.RFC3339Nano), "operatingSystem": c.Scan.OperatingSystem, "components": components, "notes": notes,
		"dataSource": message{"id": c.Scan.DataSource, "name": "Scanner V4", "mirror": ""},
	}
	return image
}
