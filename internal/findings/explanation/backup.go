// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"encoding/json"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// labelRestore is the label that Velero and OADP add to each resource that they restore.
	labelRestore = "velero.io/restore-name"
	// restoreGrace is how long a restored Finding waits for its Explanation to be restored.
	restoreGrace = 15 * time.Minute
)

// RestoreDeadline returns the time until which f's Explanation must not be created, because a restore skips resources that exist. The time
// is zero unless f was restored. f must not come from the cache, which omits the label.
func RestoreDeadline(f *candorv1alpha1.Finding) time.Time {
	if f.Labels[labelRestore] == "" {
		return time.Time{}
	}
	return f.CreationTimestamp.Add(restoreGrace)
}

// isBlank reports whether e's status records neither a request nor a retry.
func isBlank(e *candorv1alpha1.Explanation) bool {
	return IsPending(e) && len(e.Status.Attempts) == 0 && len(e.Status.Hypotheses) == 0 && e.Status.LastRetry == ""
}

// LostStatus returns the status in e's backup annotation if e was restored without its status. Otherwise, it returns nil.
func LostStatus(e *candorv1alpha1.Explanation) *candorv1alpha1.ExplanationStatus {
	backup := e.Annotations[candorv1alpha1.AnnotationStatusBackup]
	if backup == "" || !isBlank(e) {
		return nil
	}
	var status candorv1alpha1.ExplanationStatus
	if json.Unmarshal([]byte(backup), &status) != nil {
		return nil
	}
	return &status
}

// NextBackup returns the value that e's backup annotation should have, and reports whether it differs from the current value. An empty
// value means that the annotation is not needed. The annotation does not change while a request is in progress.
func NextBackup(e *candorv1alpha1.Explanation, now time.Time) (backup string, isChanged bool) {
	if attemptDeadline(e).After(now) {
		return "", false
	}
	if !isBlank(e) {
		status := e.Status
		status.Findings, status.LastUsedTime = 0, metav1.Time{}
		encoded, _ := json.Marshal(status) // the status contains no value that can fail
		backup = string(encoded)
	}
	current := e.Annotations[candorv1alpha1.AnnotationStatusBackup]
	return backup, current != backup && current != omittedPrefix+hash(backup)
}

// OmitBackup saves memory by replacing e's backup annotation with a hash, unless LostStatus needs the annotation.
func OmitBackup(e *candorv1alpha1.Explanation) {
	backup := e.Annotations[candorv1alpha1.AnnotationStatusBackup]
	if backup != "" && !isBlank(e) && !strings.HasPrefix(backup, omittedPrefix) {
		e.Annotations[candorv1alpha1.AnnotationStatusBackup] = omittedPrefix + hash(backup)
	}
}
