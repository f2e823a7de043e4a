#!/usr/bin/env bash
# Runs the end-to-end tests on a new kind cluster with OLM, then deletes the cluster. Requires docker and kubectl. KIND and OPERATOR_SDK are
# the paths to kind and operator-sdk.
#
#   hack/e2e-kind.sh                     creates the cluster, builds the images and runs "make e2e"
#   hack/e2e-kind.sh catalog NAME DIR    creates the CatalogSource NAME for the file-based catalog DIR; used by the tests
set -euo pipefail
cd "$(dirname "$0")/.."

olm=v0.46.0
cluster=candor-e2e
registry=candor-e2e-registry
registry_image=registry:3@sha256:82f6ff4a7f982960c8aa51617fea3aabc485df6e55cce80d22deb1de36f1bc3c
images=localhost:5001 # the registry, which has the same name on this machine and in the cluster

# OLM always pulls catalog images, so push the images to a registry instead of loading them into the node.
start_registry() {
  docker run --detach --name "$registry" --publish 127.0.0.1:5001:5000 "$registry_image"
  docker network connect kind "$registry"
  local dir=/etc/containerd/certs.d/$images node
  for node in $("$KIND" get nodes --name "$cluster"); do
    docker exec "$node" mkdir -p "$dir"
    printf '[host."http://%s:5000"]\n' "$registry" | docker exec --interactive "$node" cp /dev/stdin "$dir/hosts.toml"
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

if [ "${1:-}" = catalog ]; then
  serve_catalog "$2" "$3"
  exit
fi

KUBECONFIG=$(mktemp)
export KUBECONFIG
trap 'delete_cluster; rm -f "$KUBECONFIG"' EXIT
"$KIND" create cluster --name "$cluster" --wait 3m
start_registry
"$OPERATOR_SDK" olm install --version "$olm" --timeout 5m

make docker-build docker-build-scorecard docker-build-fakefleet \
  IMG="$images/candor:e2e" SCORECARD_IMG="$images/candor-scorecard:e2e" FAKEFLEET_IMG="$images/candor-fakefleet:e2e"
for image in candor candor-scorecard candor-fakefleet; do
  docker push --quiet "$images/$image:e2e"
done

E2E_IMG=$images/candor:e2e E2E_SCORECARD_IMG=$images/candor-scorecard:e2e E2E_FLEET_IMG=$images/candor-fakefleet:e2e \
  E2E_CATALOG='hack/e2e-kind.sh catalog "$1" "$2"' E2E_SCORECARD='--service-account default' make e2e
