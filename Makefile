# The options are part of SHELL, because macOS has make 3.81, which ignores .SHELLFLAGS.
SHELL := /usr/bin/env bash -euo pipefail
.DELETE_ON_ERROR:
.DEFAULT_GOAL := help

# The version of the next release. "make manifests" updates all other files that contain the version.
VERSION ?= 0.16.0
IMAGE := ghcr.io/candor-dev/candor
IMG ?= $(IMAGE):v$(VERSION)
SCORECARD_IMG ?= $(IMAGE)-scorecard:v$(VERSION)
# The shared page's proxy on OpenShift. Set it to a digest for a release.
PROXY_IMG ?=
FAKEFLEET_IMG ?= $(IMAGE)-fakefleet:v$(VERSION)
# The releases from which OLM v1 must accept the upgrade of the CRDs, oldest first. The end-to-end tests upgrade from the last one.
RELEASED_COMMITS := 43a85af1 f43b309b d8d4165d 452cc63e efe0f71a eab1ddab b86930d6 e0a4f806 7d8c92f6 59047c79 453b898b f03f5f3b ca8f0211
RELEASED_COMMIT := $(lastword $(RELEASED_COMMITS))
# The bundle's OLM channels, the version that the bundle replaces, and the bundle directory.
CHANNELS ?= candidate
DEFAULT_CHANNEL ?= candidate
PREVIOUS_VERSION ?=
BUNDLE ?= bundle
BUNDLE_IMG ?= $(IMAGE)-bundle:v$(VERSION)
# The bundle directories or images to include in the catalog, ordered by version, and the catalog's directory.
BUNDLES ?= $(BUNDLE)
CATALOG ?= dist/catalog
CATALOG_IMG ?= $(IMAGE)-catalog:v$(VERSION)
# If true, the bundle and catalog targets look up the digests of IMG and BUNDLES, which must already be pushed.
USE_IMAGE_DIGESTS ?= false
# The namespace for the scorecard tests, and additional flags for "operator-sdk scorecard". For example, -s sets the ServiceAccount.
SCORECARD_NAMESPACE ?= default
SCORECARD_FLAGS ?=
PLATFORMS ?= linux/amd64,linux/arm64,linux/ppc64le,linux/s390x
# The platforms of your cluster's nodes, for "make olm-images".
NODE_PLATFORMS ?= linux/amd64
PLUGIN_PLATFORMS ?= $(PLATFORMS),darwin/amd64,darwin/arm64,windows/amd64,windows/arm64
# The repository that publishes a release, which GitHub Actions sets. hack/relocate.sh derives all addresses in a release from it.
export GITHUB_REPOSITORY ?= candor-dev/candor
# The release registry, the community catalog's repository, and the GitHub users who can merge Candor updates into that catalog without a
# review.
OWNER := $(shell echo '$(GITHUB_REPOSITORY)' | cut -d / -f 1 | tr A-Z a-z)
export REGISTRY ?= ghcr.io/$(OWNER)
REPOSITORY ?= k8s-operatorhub/community-operators
SUBMISSION ?= dist/submission
REVIEWERS ?=
GRYPE ?= grype
comma := ,
CONTAINER_TOOL ?= docker
KUBECTL ?= kubectl
# The subdirectory of config/ that the deploy, undeploy and build-installer targets use: default, default-certmanager, signals or fleet.
VARIANT ?= default
# The demo that "make demo" runs: findings, budget or fleet.
TOUR ?= findings
# The packages for "make test", as paths or by the end of their path, such as PKG=report. FOCUS selects a Go test or specs by name.
PKG ?=
export FOCUS ?=
# If true, "make test" also runs the scenarios and the tests of the development tools.
ALL ?= $(if $(CI)$(PKG)$(FOCUS),true)
# Tests skip "go vet" because "make lint" runs it.
TESTFLAGS ?= -timeout 1h -vet=off
SPECS := '^TestSpecs$$'
# The Go modules with Candor's code, and those that only pin the version of a tool.
MODULES := . hack/compat/olm test/checks test/controlplane test/support/scaninput
TOOL_MODULES := $(dir $(wildcard hack/tools/*/go.mod hack/tools/*/*/go.mod))

# Every build uses the same flags so that Go compiles each package only once. The race detector requires CGO_ENABLED=1.
export CGO_ENABLED ?= 0
# Omitting debug information saves about a quarter of the compile time.
OPTIMIZED := -trimpath -gcflags=all=-dwarf=false
# During development, only these dependencies are worth optimizing. Most others are generated clients in which Candor spends no time.
# Candor's own packages compile in half the time without inlining.
BUSY_PACKAGES := std k8s.io/apimachinery/... sigs.k8s.io/... go.yaml.in/...
export GOFLAGS ?= -trimpath '-gcflags=all=-N -l -dwarf=false' $(BUSY_PACKAGES:%=-gcflags=%=-dwarf=false) \
	'-gcflags=github.com/candor-dev/...=-l -dwarf=false'
# The tests of the release and of the guide set RELEASE_GOFLAGS, so that they need not compile all packages again.
RELEASE_GOFLAGS ?= $(OPTIMIZED)
release olm-images kubectl-candor: export GOFLAGS = $(RELEASE_GOFLAGS)
bench bench-ui: export GOFLAGS = $(OPTIMIZED)
bench: CONTROL_PLANE_FLAGS = -streaming-lists
# Less frequent garbage collection speeds up both the compiler and the test API servers.
test test-% demo controlplane recording screenshot: export GOGC ?= 400

APP := github.com/candor-dev/candor/internal/app
GO_BUILD = GOGC=400 CGO_ENABLED=$(or $(CGO_$(@F)),0) go build -trimpath -buildvcs=false

# The version of each tool is defined in hack/tools/<tool>/go.mod. Tools are built once, outside the checkout.
TOOLS := $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/candor/tools
tool_version = $(or $(VERSION_$1),$(shell awk '$$1 == "tool" { tool = $$2 "/" } tool && index(tool, $$1 "/") == 1 { print $$2 }' hack/tools/$1/go.mod))
tool = $(TOOLS)/$1-$(call tool_version,$1)/$1
CONTROLLER_GEN := $(call tool,controller-gen)
KUSTOMIZE := $(call tool,kustomize)
# golangci-lint is built with kube-api-linter, so a checksum of its go.mod serves as the version.
VERSION_golangci-lint := $(firstword $(shell cksum hack/tools/golangci-lint/go.mod))
GOLANGCI_LINT := $(call tool,golangci-lint)
GOVULNCHECK := $(call tool,govulncheck)
OPERATOR_SDK := $(call tool,operator-sdk)
SCORECARD_TEST := $(call tool,scorecard-test)
OPM := $(call tool,opm)
ACTIONLINT := $(call tool,actionlint)
KIND := $(call tool,kind)
VALE := $(call tool,vale)
# The virtual environment for the documentation site is recreated whenever requirements.txt changes.
SITE := $(TOOLS)/site-$(firstword $(shell cksum hack/site/requirements.txt))
# The llama tool consists of llama.cpp and a small model. Its version is a checksum of the files in hack/tools/llama.
VERSION_llama := $(firstword $(shell cat hack/tools/llama/* | cksum))
LLAMA := $(call tool,llama)
CRANE := $(call tool,crane)
HELM := $(call tool,helm)
GREMLINS := $(call tool,gremlins)
# GitHub's OpenAPI descriptions come from the npm package @octokit/openapi. The checksum is the SHA-256 of its archive.
GITHUB_OPENAPI_VERSION := 24.0.0
GITHUB_OPENAPI_CHECKSUM := 947ca03fcac48ad091aced18dae7a94ad1a75ebcdfa5d6f82dd80b3711e37c8a
GITHUB_OPENAPI := $(TOOLS)/github-openapi-$(GITHUB_OPENAPI_VERSION)

# Each tool is built as a dependency of another module, so it cannot read its version from the build information.
SDK_VERSION := github.com/operator-framework/operator-sdk/internal/version
LDFLAGS_controller-gen = -X sigs.k8s.io/controller-tools/pkg/version.version=$(call tool_version,$(@F))
LDFLAGS_operator-sdk = $(foreach v,Version GitVersion ImageVersion,-X $(SDK_VERSION).$v=$(call tool_version,$(@F)))

# The containers_image_openpgp build tag excludes the C code that verifies image signatures.
TAGS_operator-sdk = containers_image_openpgp
TAGS_scorecard-test = containers_image_openpgp
TAGS_opm = containers_image_openpgp
# Vale requires cgo because its parsers are written in C.
CGO_vale = 1

# The other tools run for seconds, so optimizing them would cost more time than it saves.
OPTIMIZED_TOOLS := golangci-lint controller-gen govulncheck

render = $(KUSTOMIZE) build config/$1 | sed 's|image: $(IMAGE):.*|image: $(IMG)|'
control_plane = KUBEBUILDER_ASSETS=$${KUBEBUILDER_ASSETS:-$$(go run -C test/controlplane . $(CONTROL_PLANE_FLAGS) | tail -n 1)}; export KUBEBUILDER_ASSETS
demo = $(control_plane); hack/compile.sh bin/demo ./test/demo; exec bin/demo
run_tests = TESTFLAGS='$(TESTFLAGS)' hack/test.sh $(PKG)
# Go would reuse a result after a change to a file outside the module, such as the chart.
test_checks = go test -C test/checks -count=1 $(TESTFLAGS)
# The packages below the directories $2 whose tests contain the text $1.
packages_with = grep -rl --include '*_test.go' $1 $2 | xargs -n 1 dirname | sort -u | sed 's|^|./|'
require_released_commit = git cat-file -e "$1^{commit}" || { echo "this clone lacks the commit $1: run git fetch --unshallow"; exit 1; }

# All variables passed to hack/bundle.sh except Candor's own images.
bundle = KUSTOMIZE=$(KUSTOMIZE) OPERATOR_SDK=$(OPERATOR_SDK) VERSION=$(VERSION) PREVIOUS_VERSION=$(PREVIOUS_VERSION) \
	CHANNELS=$(CHANNELS) DEFAULT_CHANNEL=$(DEFAULT_CHANNEL) \
	PROXY_IMG=$(or $(PROXY_IMG),$(shell grep -o 'registry.redhat.io/.*' config/ui/deployment.yaml))

# pin converts image references to digests if USE_IMAGE_DIGESTS is true.
PINNER := $(if $(filter true,$(USE_IMAGE_DIGESTS)),$(CRANE))
pin = $(if $(PINNER),$$(printf '%s\n' $1 | xargs -n 1 $(PINNER) digest --full-ref),"$1")

# On two cores, the tests with Trivy Operator take most of an hour. Unlike the timeout of "go test", that of Ginkgo lets them clean up.
e2e = E2E_IMG=$${E2E_IMG:-$(IMG)} E2E_SCORECARD_IMG=$${E2E_SCORECARD_IMG:-$(SCORECARD_IMG)} KUBECTL=$(KUBECTL) \
	go test -tags e2e -count=1 -v $(TESTFLAGS) -timeout 0 ./test/e2e -ginkgo.timeout=2h -ginkgo.v $(if $(FOCUS),-ginkgo.focus="$$FOCUS")

FIRST_TARGETS := demo test test-unit presubmit fmt lint generate manifests

.PHONY: help
help:
	@echo 'Start here'
	@for target in $(FIRST_TARGETS); do sed -n "s/^$$target:.*## /$$(printf '  %-18s ' $$target)/p" $(MAKEFILE_LIST); done
	@awk -F ':.*## ' '/^##@ / { printf "\n%s\n", substr($$0, 5) } \
		/^[a-z0-9%-]+:.*## / && !index(" $(FIRST_TARGETS) ", " " $$1 " ") { printf "  %-18s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

##@ Develop

.PHONY: manifests
manifests: $(CONTROLLER_GEN) ## Generate the CRDs, the manager's ClusterRole, the webhook configuration, config/signals, config/fleet and parts of the Helm chart
	$(CONTROLLER_GEN) crd paths=./api/... output:dir=config/crd/bases
	go run ./hack/providers
	$(CONTROLLER_GEN) rbac:roleName=manager-role webhook paths=./internal/...
	go run ./hack/variants

.PHONY: generate
generate: $(CONTROLLER_GEN) ## Generate the deepcopy methods
	$(CONTROLLER_GEN) object:headerFile=hack/boilerplate.go.txt paths=./api/...

.PHONY: docs
docs: ## Generate docs/reference
	go run ./hack/docgen

.PHONY: site
site: $(SITE)/bin/mkdocs ## Build the documentation site into dist/site, and check for broken links
	NO_MKDOCS_2_WARNING=1 PYTHONDONTWRITEBYTECODE=1 $(SITE)/bin/mkdocs build

.PHONY: site-serve
site-serve: $(SITE)/bin/mkdocs ## Serve a live preview of the documentation site at http://127.0.0.1:8000
	NO_MKDOCS_2_WARNING=1 PYTHONDONTWRITEBYTECODE=1 $(SITE)/bin/mkdocs serve

.PHONY: fmt
fmt: $(GOLANGCI_LINT) ## Format the code
	$(GOLANGCI_LINT) fmt

.PHONY: lint
lint: $(GOLANGCI_LINT) $(ACTIONLINT) $(VALE) ## Type-check, vet and lint all code, and check the GitHub workflows and the wording of the documentation
	hack/file-length.sh
	$(ACTIONLINT)
	@! grep 'run:' .github/workflows/*.yml | grep -v 'run: make ' || { echo 'workflows must only run make targets, so that developers can run the same commands'; exit 1; }
	for module in $(MODULES); do (cd $$module && $(GOLANGCI_LINT) run ./...) || exit; done
	$(GOLANGCI_LINT) run --config .golangci-api.yml ./api/...
	go run ./hack/docgen -messages dist/messages.md
	$(VALE) $(wildcard *.md) hack/README.md test/README.md docs charts dist/messages.md

.PHONY: vulncheck
vulncheck: $(GOVULNCHECK) ## Check for known vulnerabilities that affect the code
	$(GOVULNCHECK) ./...

.PHONY: verify
verify: ## Fail if OLM v1 would refuse the CRDs, a generated file or a go.mod is outdated, or the Helm chart differs from config/default
	hack/verify-unchanged.sh $(MAKE) --no-print-directory generate manifests docs bundle verify-crd-upgrade tidy
	$(test_checks) -run TestChartInstallsWhatKustomizeInstalls ./packaging

# One target runs at a time, even with -j, because verify rewrites the files that the others read.
.PHONY: presubmit
presubmit: ## Run the checks to pass before you open a pull request; they need no cluster
	@for target in lint site verify test test-checks; do $(MAKE) --no-print-directory $$target ALL=true || exit; done

.PHONY: tidy
tidy:
	for module in $(MODULES); do go mod tidy -C $$module; done

.PHONY: verify-crd-upgrade
verify-crd-upgrade: manifests ## Fail if OLM v1 would refuse to upgrade the CRDs of RELEASED_COMMITS
	@released=$$(mktemp -d); trap 'rm -rf "$$released"' EXIT; \
	for commit in $(RELEASED_COMMITS); do \
		echo "checking the upgrade of the CRDs from $$commit"; \
		$(call require_released_commit,$$commit); \
		git archive --prefix=$$commit/ $$commit:config/crd/bases | tar --extract --directory "$$released"; \
		go run -C hack/compat/olm . "$$released/$$commit" "$(CURDIR)/config/crd/bases"; \
	done

.PHONY: verify-tools
verify-tools: ## Fail if a go.mod in hack/tools is not tidy; downloads the dependencies of all tools
	for module in $(TOOL_MODULES); do go mod tidy -C $$module -diff; done

##@ Test

.PHONY: test-programs
test-programs: ## Install PostgreSQL, MariaDB, promtool, Alertmanager, Chromium, Gitea, Mailpit and oauth2-proxy, which some tests need (Debian or Ubuntu)
	hack/test-programs.sh
	hack/install-gitea.sh

.PHONY: allow-user-namespaces
allow-user-namespaces: ## Allow user namespaces on Ubuntu so that bundle-validate can run without root
	sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0

.PHONY: test
test test-unit: export SKIP_SCENARIOS = $(if $(filter-out false no 0,$(ALL)),,true)
test: ## Run the unit and integration tests against a real API server; ALL=true adds the scenarios, PKG=report FOCUS=text selects some
	@$(control_plane); $(run_tests)

.PHONY: test-unit
test-unit: ## Run the tests of "make test" that need no API server; takes ALL, PKG and FOCUS=TestName too
	@KUBEBUILDER_ASSETS= SKIP_SPECS=true $(run_tests)

.PHONY: mutate
mutate: $(GREMLINS) ## Show which changes to a package's conditions its tests miss; takes PKG=decide, and FILES="gaps.go pods.go" for a sample
	@GREMLINS=$(GREMLINS) hack/mutate.sh '$(PKG)' $(FILES)

.PHONY: test-checks
test-checks: ## Test the chart, the image, the bundle, the CRDs, the alerts, the shared page, the demo and the development tools
	@go test -C hack/compat/olm $(TESTFLAGS) ./...
	@go test -C test/controlplane $(TESTFLAGS) ./...
	@$(control_plane); $(test_checks) -p 3 ../demo ./...

.PHONY: gitops-cases
gitops-cases: ## Find the edit for each repository in the folders of CASES (default: test/gitops/testdata)
	@go run ./test/gitops $(or $(CASES),test/gitops/testdata)

.PHONY: golden
golden: ## Recreate the testdata/messages.golden files
	@$(control_plane); packages=$$($(call packages_with,'/test/support/golden"',api cmd config hack internal test)); \
		find api cmd config hack internal test -path '*/testdata/messages.golden' -delete; \
		CI=true UPDATE_GOLDEN=1 go test -short -count=1 -skip=$(SPECS) $$packages

.PHONY: test-long
test-long: ## Run the load, crash and shutdown tests
	@$(control_plane); packages=$$($(call packages_with,'testing.Short()',cmd internal test/bench test/integration)); \
		go test -timeout 30m $(TESTFLAGS) -skip=$(SPECS) $$packages
	@$(control_plane); packages=$$($(call packages_with,'Label("long")',test/integration)); \
		go test -timeout 30m $(TESTFLAGS) -run=$(SPECS) $$packages -ginkgo.label-filter=long

.PHONY: test-race
test-race: ## Run the four suites, and the packages with goroutines or locks, with the race detector; needs a C compiler
	@$(MAKE) --no-print-directory test ALL=true ONLY_CONCURRENT=true CGO_ENABLED=1 TESTFLAGS='$(TESTFLAGS) -race -timeout 90m'

# gh and Grype are replaced with stand-ins.
.PHONY: test-release
test-release: ## Publish two releases under another owner's name to a local registry and catalog, and install one
	@$(control_plane); TEST_RELEASE=1 RELEASE_GOFLAGS="$$GOFLAGS" $(test_checks) -run TestReleaseCanBeInstalledFromTheRegistry ./packaging

.PHONY: test-openapi
test-openapi: $(GITHUB_OPENAPI)/api.github.com.json ## Compare the requests to GitHub, and the fake server's responses, with GitHub's OpenAPI descriptions; needs npm
	GITHUB_OPENAPI=$(GITHUB_OPENAPI) go test -count=1 $(TESTFLAGS) ./test/openapi

$(GITHUB_OPENAPI)/api.github.com.json:
	mkdir -p $(@D)
	cd $(@D) && npm pack --silent @octokit/openapi@$(GITHUB_OPENAPI_VERSION)
	cd $(@D) && echo '$(GITHUB_OPENAPI_CHECKSUM)  octokit-openapi-$(GITHUB_OPENAPI_VERSION).tgz' | shasum --algorithm 256 --check
	cd $(@D) && tar --extract --strip-components 2 --file *.tgz package/generated/ghes-3.17.json package/generated/$(@F) && rm *.tgz

.PHONY: eval
eval: ## Score the explanations of MODEL="NAME ..." at ENDPOINT=URL; defaults to a small local model
	go run ./test/eval -endpoint='$(ENDPOINT)' -models='$(MODEL)' -settings='$(SETTINGS)' -runs=$(or $(RUNS),1) -cases='$(CASES)'

.PHONY: bench
bench: ## Measure the time, API requests and memory for 10,000 reports, then run bench-monorepo; BENCHFLAGS=--help lists options for the reports alone
	@$(control_plane); go run ./test/bench $(BENCHFLAGS)
	$(if $(BENCHFLAGS),,@$(MAKE) --no-print-directory bench-monorepo)

.PHONY: bench-monorepo
bench-monorepo: ## Count the requests for pull requests under commits, with TEAMS=30 that each run a sidecar and OWN_IMAGES=4; OWNERS=true sets ownerLabel
	@$(control_plane); go test -C test/integration/fixes $(TESTFLAGS) -timeout 3h -run=$(SPECS) -ginkgo.label-filter=long -ginkgo.focus='A monorepo' \
		$(TEAMS:%=-teams=%) $(OWN_IMAGES:%=-own-images=%) $(OWNERS:%=-owners=%)

.PHONY: bench-ui
bench-ui: kubectl-candor ## Measure each command of the plugin and each page; needs Linux and kubectl; BENCHFLAGS=--help lists the options
	$(GO_BUILD) -o bin/candor-ui ./cmd/candor-ui
	go run ./test/benchui $(BENCHFLAGS)

.PHONY: bench-preview
bench-preview: kubectl-candor ## Compare the preview of 10,000 reports with kubectl; needs Linux and kubectl
	@$(control_plane); PLUGINS='$(CURDIR)/bin/kubectl-candor' go test $(TESTFLAGS) -run '^$$' -bench Preview -benchtime 3x ./internal/inspect/plugin

.PHONY: bench-installed
bench-installed: kubectl-candor ## Compare cve --installed on 3,000 SbomReports with kubectl; needs Linux and kubectl; takes BENCHFLAGS
	@$(control_plane); PLUGINS='$(CURDIR)/bin/kubectl-candor' go test $(TESTFLAGS) -run '^$$' -bench Installed -benchtime 1x ./internal/inspect/plugin $(BENCHFLAGS)

.PHONY: e2e
e2e: build fakefleet-build released-build ## Run the end-to-end tests on the cluster in $KUBECONFIG; see test/e2e for the variables
	$(e2e) -ginkgo.label-filter=docs
	$(e2e) -ginkgo.label-filter='!trivy && !guide && !argocd && !docs'
	E2E_IMG=$${E2E_IMG:-$(IMG)} $(test_checks) -run RealCluster ./packaging

.PHONY: e2e-olm
e2e-olm: build ## Run only the end-to-end tests that install Candor with OLM
	$(e2e) -ginkgo.label-filter=olm

# The upgrade uses a Subscription, and must keep the Findings and their history.
.PHONY: e2e-upgrade
e2e-upgrade: build released-build ## Run only the end-to-end test that upgrades from RELEASED_COMMIT with OLM
	$(e2e) -ginkgo.label-filter=upgrade

.PHONY: e2e-trivy
e2e-trivy: build fakefleet-build ## Run the end-to-end tests that require Trivy Operator in the cluster
	$(e2e) -ginkgo.label-filter=trivy

.PHONY: e2e-scan
e2e-scan: build fakefleet-build ## Run only the tests of e2e-trivy in which Trivy scans images
	$(e2e) -ginkgo.label-filter=scan

.PHONY: e2e-guide
e2e-guide: build fakefleet-build $(CRANE) $(KUSTOMIZE) $(OPERATOR_SDK) $(OPM) ## Follow the manual to a pull request, with OLM and with Helm; needs OLM, Trivy Operator and Flux in the cluster
	RELEASE_GOFLAGS="$$GOFLAGS" $(e2e) -ginkgo.label-filter=guide

.PHONY: e2e-argocd
e2e-argocd: build fakefleet-build ## Take a vulnerability through a pull request and a sync; needs Argo CD in the cluster
	$(e2e) -ginkgo.label-filter=argocd

.PHONY: e2e-kind
e2e-kind: e2e-kind-e2e ## Run the end-to-end tests on a new kind cluster with OLM; needs docker and kubectl

e2e-kind-%: $(KIND) $(OPERATOR_SDK) $(HELM) ## Run e2e-% on a new kind cluster; trivy, scan, guide and argocd also need Linux, and micromamba or conda
	KIND=$(KIND) OPERATOR_SDK=$(OPERATOR_SDK) HELM=$(HELM) hack/e2e-kind.sh $*

.PHONY: controlplane
controlplane: ## Start an API server with the CRDs but without the manager
	@$(demo) -controlplane-only

.PHONY: demo
demo: ## Run a demo on a local API server; TOUR=fleet shows Fleet Management, and TOUR=budget adds the LLM budget
	@$(demo) -tour=$(TOUR) -preparation=$${SECONDS}s

.PHONY: recording
recording: ## Record the demo for the README
	@$(demo) -record=docs/demo.svg

.PHONY: screenshot
screenshot: ## Take the README's picture of the web page; needs Chromium
	@$(demo) -screenshot=docs/ui.png

##@ Build

.PHONY: build
build: ## Build the image's programs: bin/manager, bin/candor-render and bin/candor-ui
	$(GO_BUILD) -ldflags '-s -w -X $(APP).Version=$(VERSION) -X $(APP).Repository=$(GITHUB_REPOSITORY)' -o bin/manager ./cmd
	$(GO_BUILD) -ldflags '-s -w' -o bin/candor-render ./cmd/candor-render
	$(GO_BUILD) -ldflags '-s -w' -o bin/candor-ui ./cmd/candor-ui

.PHONY: kubectl-candor
kubectl-candor: ## Build bin/kubectl-candor, the kubectl plugin
	$(GO_BUILD) -ldflags '-s -w -X main.version=$(VERSION)' -o bin/kubectl-candor ./cmd/kubectl-candor

.PHONY: scorecard-build
scorecard-build: ## Build bin/candor-scorecard, our own bundle tests
	cd test/checks && $(GO_BUILD) -ldflags '-s -w' -o ../../bin/candor-scorecard ./scorecard

.PHONY: fakefleet-build
fakefleet-build: ## Build bin/fakefleet, a fake Fleet Management server for the end-to-end tests
	$(GO_BUILD) -ldflags '-s -w' -o bin/fakefleet ./test/e2e/fakefleet

.PHONY: released-build
released-build: bin/released/.$(RELEASED_COMMIT) ## Extract RELEASED_COMMIT to bin/released and build its manager

bin/released/.$(RELEASED_COMMIT):
	@$(call require_released_commit,$(RELEASED_COMMIT))
	rm -rf bin/released && mkdir -p bin/released
	git archive $(RELEASED_COMMIT) | tar --extract --directory bin/released --exclude '*.md'
	$(MAKE) -C bin/released build
	touch $@

.PHONY: run
run: build ## Run the manager locally against the cluster in $KUBECONFIG
	bin/manager

.PHONY: docker-build
docker-build: ## Build the image for this machine
	$(CONTAINER_TOOL) build --build-arg VERSION=$(VERSION) --build-arg GITHUB_REPOSITORY --tag $(IMG) .

.PHONY: docker-push
docker-push: ## Push the image
	$(CONTAINER_TOOL) push $(IMG)

.PHONY: docker-buildx
docker-buildx: ## Build and push the image for all PLATFORMS
	$(CONTAINER_TOOL) buildx build --push --platform $(PLATFORMS) --build-arg VERSION=$(VERSION) --build-arg GITHUB_REPOSITORY --tag $(IMG) .

.PHONY: kind-load
kind-load: docker-build $(KIND) ## Build the image and load it into a kind cluster
	$(KIND) load docker-image $(IMG)

.PHONY: build-installer
build-installer: $(KUSTOMIZE) ## Write dist/install.yaml
	@mkdir -p dist
	$(call render,$(VARIANT)) > dist/install.yaml

.PHONY: release-files
release-files: $(KUSTOMIZE) ## Write the resources that an OLM bundle cannot contain to dist/release-files
	$(bundle) IMG=$(IMG) hack/release-files.sh dist/release-files

##@ Package

# The default REGISTRY is that of the releases. The check comes first, because building the tools takes minutes.
.PHONY: olm-images require-registry
olm-images: require-registry $(CRANE) $(KUSTOMIZE) $(OPERATOR_SDK) $(OPM) ## Push the manager, bundle and catalog images to REGISTRY, and write the files to apply to dist/release-files
	@$(bundle) SCORECARD_IMG=$(SCORECARD_IMG) PLATFORMS="$(subst $(comma), ,$(NODE_PLATFORMS))" CRANE=$(CRANE) \
		OPM=$(OPM) OPM_VERSION=$(call tool_version,opm) CHANNEL=$(DEFAULT_CHANNEL) hack/olm-images.sh dist/release-files

require-registry:
	@[[ "$(origin REGISTRY)" != file && -n "$(REGISTRY)" ]] || \
		{ echo 'set REGISTRY to a registry that you can push to, for example: make olm-images REGISTRY=quay.io/YOU' >&2; exit 1; }

.PHONY: bundle
bundle: manifests $(KUSTOMIZE) $(OPERATOR_SDK) $(PINNER) ## Generate the OLM bundle for VERSION and IMG in BUNDLE
	$(OPERATOR_SDK) generate kustomize manifests -q --interactive=false --package candor
	image=$(call pin,$(IMG)); $(bundle) IMG=$$image SCORECARD_IMG=$(SCORECARD_IMG) hack/bundle.sh $(BUNDLE)

# Warnings and suggestions count as failures.
.PHONY: bundle-validate
bundle-validate: $(OPERATOR_SDK) $(SCORECARD_TEST) ## Check BUNDLE with Operator SDK and the scorecard tests, without a cluster
	BUNDLE_DIR=$(abspath $(BUNDLE)) OPERATOR_SDK=$(OPERATOR_SDK) SCORECARD_TEST=$(SCORECARD_TEST) $(test_checks) ./scorecard

.PHONY: bundle-build
bundle-build: ## Build the image for BUNDLE
	$(CONTAINER_TOOL) build --file $(BUNDLE:/=).Dockerfile --tag $(BUNDLE_IMG) $(dir $(BUNDLE:/=))

.PHONY: bundle-push
bundle-push: ## Push the image for BUNDLE
	$(CONTAINER_TOOL) push $(BUNDLE_IMG)

# First build the image with "make docker-build-scorecard", and push it.
.PHONY: scorecard
scorecard: $(OPERATOR_SDK) ## Run the scorecard tests for BUNDLE in pods on the cluster in $KUBECONFIG
	$(OPERATOR_SDK) scorecard $(BUNDLE) --namespace $(SCORECARD_NAMESPACE) --pod-security restricted --wait-time 3m $(SCORECARD_FLAGS)

.PHONY: docker-build-scorecard
docker-build-scorecard: scorecard-build ## Build the image for our own scorecard tests
	$(CONTAINER_TOOL) build --file test/checks/scorecard/Dockerfile --tag $(SCORECARD_IMG) .

.PHONY: docker-build-fakefleet
docker-build-fakefleet: fakefleet-build ## Build the fakefleet image for the end-to-end tests
	$(CONTAINER_TOOL) build --file test/e2e/fakefleet/Dockerfile --tag $(FAKEFLEET_IMG) .

.PHONY: catalog
catalog: $(OPM) $(PINNER) ## Generate a file-based catalog in CATALOG from BUNDLES
	bundles=$(call pin,$(BUNDLES)); \
	OPM=$(OPM) OPM_VERSION=$(call tool_version,opm) CHANNEL=$(DEFAULT_CHANNEL) PREVIOUS_VERSION=$(PREVIOUS_VERSION) hack/catalog.sh $(CATALOG) $$bundles

.PHONY: catalog-build
catalog-build: ## Build the image for CATALOG
	$(CONTAINER_TOOL) build --file $(CATALOG:/=).Dockerfile --tag $(CATALOG_IMG) $(dir $(CATALOG:/=))

.PHONY: catalog-push
catalog-push: ## Push the image for CATALOG
	$(CONTAINER_TOOL) push $(CATALOG_IMG)

##@ Release

.PHONY: release
release: $(CRANE) $(HELM) $(KUSTOMIZE) $(OPERATOR_SDK) ## Publish the images, the bundle and the Helm chart for VERSION to REGISTRY, and build the kubectl plugin
	$(bundle) TAG=$(TAG) GRYPE=$(GRYPE) PLATFORMS="$(subst $(comma), ,$(PLATFORMS))" \
		PLUGIN_PLATFORMS="$(subst $(comma), ,$(PLUGIN_PLATFORMS))" CRANE=$(CRANE) HELM=$(HELM) hack/release.sh

.PHONY: scan
scan: ## Fail if an image of the release has a fixable high or critical vulnerability; needs grype
	grep -v /charts/ dist/release/images.txt | xargs -n 1 $(GRYPE) --only-fixed --fail-on high

.PHONY: sign
sign: ## Sign the published images and the chart, and attach SBOMs; needs cosign and syft
	hack/sign.sh

.PHONY: github-release
github-release: ## Create the GitHub release for VERSION; needs gh
	gh release create v$(VERSION) --verify-tag --notes-file dist/release/notes.md dist/release/*.yaml dist/release/*.tgz dist/release/*.tar.gz

.PHONY: site-publish
site-publish: export PATH := $(SITE)/bin:$(PATH)
site-publish: $(SITE)/bin/mkdocs ## Add the documentation for VERSION's minor release to the gh-pages branch and push it
	NO_MKDOCS_2_WARNING=1 PYTHONDONTWRITEBYTECODE=1 mike deploy --update-aliases $(basename $(VERSION)) latest
	PYTHONDONTWRITEBYTECODE=1 mike set-default latest
	git push origin gh-pages

.PHONY: submission
submission: $(CRANE) $(KUSTOMIZE) $(OPERATOR_SDK) ## Add the published VERSION to SUBMISSION, a clone of the community catalog REPOSITORY
	$(bundle) REVIEWERS="$(REVIEWERS)" REPOSITORY=$(REPOSITORY) CRANE=$(CRANE) \
		PLUGIN_PLATFORMS="$(subst $(comma), ,$(PLUGIN_PLATFORMS))" hack/submission.sh $(abspath $(SUBMISSION))

.PHONY: catalog-pull-request
catalog-pull-request: ## Open a pull request that adds the published VERSION to the community catalog REPOSITORY; needs gh
	VERSION=$(VERSION) REPOSITORY=$(REPOSITORY) REVIEWERS="$(REVIEWERS)" hack/catalog-pull-request.sh

##@ Deploy

.PHONY: install
install: $(KUSTOMIZE) ## Install the CRDs
	$(KUSTOMIZE) build config/crd | $(KUBECTL) apply --server-side --force-conflicts -f -

.PHONY: uninstall
uninstall: $(KUSTOMIZE) ## Remove the CRDs and all custom resources
	$(KUSTOMIZE) build config/crd | $(KUBECTL) delete --ignore-not-found -f -

.PHONY: deploy
deploy: $(KUSTOMIZE) ## Install the CRDs and the manager
	$(call render,$(VARIANT)) | $(KUBECTL) apply --server-side --force-conflicts -f -

.PHONY: undeploy
undeploy: uninstall ## Remove the CRDs and all custom resources, and then the manager
	$(call render,$(VARIANT)) | $(KUBECTL) delete --ignore-not-found -f -

##@ Tools

.PHONY: goflags
goflags: ## Print the GOFLAGS with which "go test" reuses the packages that make has compiled
	@echo "$$GOFLAGS"

tool-%: ## Build hack/tools/% and print its path
	@$(MAKE) --no-print-directory -s $(call tool,$*) && echo $(call tool,$*)

$(SITE)/bin/mkdocs:
	@echo "installing the tools for the documentation site (once per set of versions)" >&2
	@rm -rf $(SITE) && python3 -m venv $(SITE) && $(SITE)/bin/pip install --quiet --requirement hack/site/requirements.txt

$(LLAMA):
	@echo "installing llama.cpp and a small model (once per version)" >&2
	@hack/tools/llama/install.sh $(@D) >&2

$(TOOLS)/%:
	@echo "building $(@F) (once per version)" >&2
	@cd hack/tools/$(@F) && CGO_CFLAGS=-O0 CGO_CXXFLAGS=-O0 $(if $(filter $(@F),$(OPTIMIZED_TOOLS)),GOFLAGS='$(OPTIMIZED)') $(GO_BUILD) \
		-tags '$(TAGS_$(@F))' -ldflags '-s -w $(LDFLAGS_$(@F))' \
		-o $@.$$$$ $$(awk '$$1 == "tool" { print $$2 }' go.mod) && mv $@.$$$$ $@
