#!/usr/bin/env bash
# Runs the end-to-end tests on a new kind cluster, then deletes the cluster. Requires docker and kubectl. The tests with Trivy also require
# Linux, curl, and micromamba or conda. KIND, OPERATOR_SDK and HELM are the paths to kind, operator-sdk and helm.
#
#   hack/e2e-kind.sh [e2e]               installs OLM, builds the images and runs "make e2e"
#   hack/e2e-kind.sh olm|upgrade         the same for "make e2e-olm" or "make e2e-upgrade"
#   hack/e2e-kind.sh trivy|scan          installs Trivy Operator, Flux and Gitea instead of OLM, and for trivy also Argo CD
#   hack/e2e-kind.sh guide               installs all of them
#   hack/e2e-kind.sh argocd              installs only Argo CD and Gitea
#   hack/e2e-kind.sh catalog NAME DIR    creates the CatalogSource NAME for the file-based catalog DIR; used by the tests
#   hack/e2e-kind.sh rescan NAMESPACE    makes Trivy Operator scan NAMESPACE again; used by the tests
set -euo pipefail
cd "$(dirname "$0")/.."

olm=v0.46.0
trivy_operator=v0.34.0 # the version in the chart that config/trivy-operator/values.yaml names
argocd=v3.6.7
flux=v2.9.6
flux_sha256=9c1fda7e401429531ed1478f67ba06b3edff6513b75da7ee47bde9f1c4d4251c
cluster=candor-e2e
registry=candor-e2e-registry
registry_image=registry:3@sha256:82f6ff4a7f982960c8aa51617fea3aabc485df6e55cce80d22deb1de36f1bc3c
images=localhost:5001 # the registry, which has the same name on this machine and in the cluster

# OLM always pulls catalog images, so push the images to a registry instead of loading them into the node.
start_registry() {
  docker run --detach --name "$registry" --publish 127.0.0.1:5001:5000 "$registry_image"
  docker network connect kind "$registry"
  # Trivy runs in a pod, where localhost is not the registry.
  images_for_pods=$(docker inspect --format '{{.NetworkSettings.Networks.kind.IPAddress}}' "$registry"):5000
  local dir node nodes
  nodes=$("$KIND" get nodes --name "$cluster")
  for node in $nodes; do
    for dir in /etc/containerd/certs.d/{"$images","$images_for_pods"}; do
      docker exec "$node" mkdir -p "$dir"
      printf '[host."http://%s:5000"]\n' "$registry" | docker exec --interactive "$node" cp /dev/stdin "$dir/hosts.toml"
    done
  done
}

delete_cluster() {
  "$KIND" delete cluster --name "$cluster" || true
  docker rm --force "$registry" >/dev/null 2>&1 || true
}

serve_catalog() {
  local name=$1 dir=$2 image=$images/$1
  docker build --quiet --file "$dir.Dockerfile" --tag "$image" "$(dirname "$dir")"
  docker push --quiet "$image"
  image=$(docker inspect --format '{{index .RepoDigests 0}}' "$image")
  kubectl --namespace olm delete catalogsource "$name" --ignore-not-found
  kubectl create -f - <<END
apiVersion: operators.coreos.com/v1alpha1
kind: CatalogSource
metadata: {name: $name, namespace: olm}
spec: {sourceType: grpc, image: "$image", displayName: $name, grpcPodConfig: {securityContextConfig: restricted}}
END
  kubectl --namespace olm wait "catalogsource/$name" --for=jsonpath='{.status.connectionState.lastObservedState}'=READY --timeout=3m
}

# The chart comes from Trivy Operator's Go module, so that the Go checksum database verifies it.
install_trivy_operator() {
  local module=github.com/aquasecurity/trivy-operator@$trivy_operator
  # Trivy must scan only the images of E2E_PUSH, whose names start with an IP address. Otherwise, it would replace the reports that tests
  # write. A * does not match a slash.
  local other_images='[^0-9]*,[^0-9]*/*,[^0-9]*/*/*,[^0-9]*/*/*/*'
  go mod download "$module"
  "$HELM" install trivy-operator "$(go env GOMODCACHE)/$module/deploy/helm" --namespace trivy-system --create-namespace \
    --values config/trivy-operator/values.yaml --values - <<END
excludeNamespaces: kube-system,local-path-storage,trivy-system,flux-system,argocd,olm
trivyOperator: {excludeImages: "$other_images"}
trivy:
  dbRegistry: "$images_for_pods"
  dbRepository: trivy-db
  dbRepositoryInsecure: "true"
  nonSslRegistries: {e2e: "$images_for_pods"}
  resources: {limits: {cpu: "2"}}
END
}

# The test for charts installs its own HelmRelease CRD and does the work of the Helm controller.
install_flux() {
  curl --fail --silent --show-error --location --retry 3 --output "$work/flux.yaml" \
    "https://github.com/fluxcd/flux2/releases/download/$flux/install.yaml"
  sha256sum --check <<<"$flux_sha256  $work/flux.yaml"
  kubectl apply --server-side --filename "$work/flux.yaml" \
    --selector 'app.kubernetes.io/component notin (helm-controller, image-automation-controller, image-reflector-controller)'
}

# The manifests come from Argo CD's Go module, so that the Go checksum database verifies them.
install_argocd() {
  local module=github.com/argoproj/argo-cd/v3@$argocd
  go mod download "$module"
  kubectl create namespace argocd
  kubectl apply --server-side --namespace argocd --filename "$(go env GOMODCACHE)/$module/manifests/core-install.yaml"
  kubectl --namespace argocd patch secret argocd-secret --patch '{"stringData": {"server.secretkey": "e2e"}}'
  export E2E_ARGOCD='kubectl --namespace argocd rollout status deployment,statefulset --timeout=5m'
}

# test/e2e/e2e_suite_test.go describes the variables.
prepare_scan_tests() {
  local gateway
  CGO_ENABLED=0 go build -C test/support/scaninput -ldflags '-s -w' -o ../../../bin/scaninput .
  go build -o bin/forward ./test/e2e/forward
  # Go's source code has more than 100 MB, in enough files to keep Trivy busy.
  tar --create --file "$work/large.tar" --directory "$(go env GOROOT)" src
  # The pods reach this machine at the gateway of the nodes' network.
  gateway=$(docker inspect --format '{{.NetworkSettings.Networks.kind.Gateway}}' "$registry")
  E2E_PROXY_IMG=$(grep --only-matching 'quay.io/oauth2-proxy/oauth2-proxy:[^"]*' charts/candor/templates/ui.yaml)
  export E2E_PROXY_IMG
  export E2E_PUSH="digest=\$(bin/scaninput image $images/\"\$@\"); echo $images_for_pods/\"\$1@\$digest\""
  export E2E_PUSH_LARGE="digest=\$(bin/scaninput large $images/\"\$1\" '$work/large.tar' \"\${@:2}\"); echo $images_for_pods/\"\$1@\$digest\""
  export E2E_ADVISORIES="bin/scaninput database $images/trivy-db:2 \"\$1\""
  export E2E_RESCAN='hack/e2e-kind.sh rescan "$1"'
  export E2E_EXPOSE="bin/forward '$gateway' \"\$1\""
  export E2E_FLUX='kubectl --namespace flux-system wait deployment --all --for=condition=Available --timeout=5m'
  # On Linux, this machine reaches a container's address directly.
  export E2E_NEAR_REGISTRY='"$@"'
}

# Trivy Operator scans a workload whenever its report is missing.
rescan() {
  kubectl --namespace "$1" delete vulnerabilityreports --all
  until [ -n "$(kubectl --namespace "$1" get vulnerabilityreports --output name)" ] &&
    [ -z "$(kubectl --namespace trivy-system get jobs --selector "trivy-operator.resource.namespace=$1" --output name)" ]; do
    [ "$SECONDS" -lt 240 ] || { echo "Trivy Operator has not scanned namespace $1 within 4 minutes. Check its log." >&2; exit 1; }
    sleep 2
  done
}

stage=${1:-e2e}
case $stage in
  catalog) serve_catalog "$2" "$3"; exit ;;
  rescan) rescan "$2"; exit ;;
  e2e) target=e2e ;;
  olm | upgrade | trivy | scan | guide | argocd) target=e2e-$stage ;;
  *) echo "Unknown command $1. Use e2e, olm, upgrade, trivy, scan, guide, argocd, catalog or rescan." >&2; exit 2 ;;
esac

work=$(mktemp -d)
export KUBECONFIG=$work/kubeconfig
trap 'delete_cluster; rm -rf "$work"' EXIT
"$KIND" create cluster --name "$cluster" --wait 3m
start_registry

export E2E_IMG=$images/candor:e2e E2E_SCORECARD_IMG=$images/candor-scorecard:e2e E2E_FLEET_IMG=$images/candor-fakefleet:e2e
make docker-build docker-build-scorecard docker-build-fakefleet \
  IMG="$E2E_IMG" SCORECARD_IMG="$E2E_SCORECARD_IMG" FAKEFLEET_IMG="$E2E_FLEET_IMG"
for image in "$E2E_IMG" "$E2E_SCORECARD_IMG" "$E2E_FLEET_IMG"; do
  docker push --quiet "$image"
done

# The OLM tests require that Trivy Operator's CRDs are absent, so the two sets of tests cannot share a cluster.
if [[ $stage =~ trivy|scan|guide ]]; then
  install_trivy_operator
  install_flux
  hack/install-gitea.sh
  prepare_scan_tests
  kubectl --namespace trivy-system rollout status deployment/trivy-operator --timeout=5m
fi
if [[ $stage =~ trivy|argocd ]]; then install_argocd; fi
if [ "$stage" = argocd ]; then
  hack/install-gitea.sh
  prepare_scan_tests
fi
if [[ $stage =~ e2e|upgrade ]]; then
  export E2E_RELEASED_IMG=$images/candor:released
  make released-build
  make -C bin/released docker-build IMG="$E2E_RELEASED_IMG"
  docker push --quiet "$E2E_RELEASED_IMG"
fi
if [[ $stage =~ e2e|olm|upgrade|guide ]]; then
  "$OPERATOR_SDK" olm install --version "$olm" --timeout 5m
  export E2E_CATALOG='hack/e2e-kind.sh catalog "$1" "$2"' E2E_SCORECARD='--service-account default' E2E_REGISTRY=$images/guide
fi
make "$target"
