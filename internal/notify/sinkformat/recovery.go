// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

// Recovery takes back the request to review a version that had failed elsewhere.
type Recovery struct {
	// Version is a text such as "nginx 1.27.5". It can contain third-party text.
	Version string
	// Namespace is empty for those that the request has only counted.
	Namespace string
}

func (r Recovery) describe() section {
	version, place := code(cleanText(r.Version), maxChatName), plain("the remaining namespaces")
	if r.Namespace != "" {
		place = code(r.Namespace, maxChatName)
	}

	return section{{bold("Recovered:"), plain(" "), version, plain(" no longer fails elsewhere, so that is no reason for a review in "), place, plain(".")}}
}
