# Functions for hack/release.sh and hack/olm-images.sh that build and push images without a container engine. Variables:
#   VERSION REGISTRY PLATFORMS   version, registry and space-separated platforms of the images
#   BASE_IMAGE                   base of the manager's image; defaults to the base in the Dockerfile
#   CRANE                        path to the tool
#   work push_tag                a temporary directory, and the tag under which the images are pushed
# Requires GNU tar.

# read_labels DOCKERFILE converts the LABEL instructions in DOCKERFILE to "crane mutate" flags and stores them in the labels array.
read_labels() {
  local label lines
  lines=$(sed -n -e 's/"//g' -e "s/\${VERSION}/$VERSION/" -e 's/^LABEL //p' "$1" | hack/relocate.sh)
  labels=()
  while read -r label; do
    labels+=(--label "$label")
  done <<<"$lines"
}

# push_image NAME BASE FLAG... pushes an image for all platforms, and prints its reference with the digest. Each image contains the files
# in $work/NAME/PLATFORM on top of BASE, which can be empty. The flags are passed to "crane mutate".
push_image() {
  local name=$1 base=$2 repository=$REGISTRY/$1 platform image digest manifests=()
  shift 2
  for platform in $PLATFORMS; do
    # The images do not run as root, so the files must be readable whatever the umask is.
    tar --create --file "$work/layer.tar" --directory "$work/$name/$platform" --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner \
      --mode=u=rwX,go=rX .
    image=$("$CRANE" append ${base:+--base "$base"} --platform "$platform" --new_layer "$work/layer.tar" --new_tag "$repository:$push_tag")
    image=$("$CRANE" mutate "$image" --set-platform "$platform" "$@" \
      --label "org.opencontainers.image.source=https://github.com/$GITHUB_REPOSITORY" --label "org.opencontainers.image.licenses=Apache-2.0" \
      --label "org.opencontainers.image.version=$VERSION" \
      --label "org.opencontainers.image.revision=$(git rev-parse HEAD)")
    manifests+=(--manifest "$image")
  done
  "$CRANE" index append "${manifests[@]}" --tag "$repository:$push_tag" >/dev/null
  digest=$("$CRANE" digest "$repository:$push_tag")
  echo "$repository@$digest"
}

# build_manager PLATFORM [VARIABLE=VALUE...] puts the files of the manager's image in $work/candor/PLATFORM. The variables are passed to make.
build_manager() {
  local platform=$1 dir=$work/candor/$1
  shift
  mkdir -p "$dir"
  GOOS=${platform%/*} GOARCH=${platform#*/} make --no-print-directory build VERSION="$VERSION" "$@" >&2
  install bin/manager bin/candor-render bin/candor-ui "$dir"
  go run ./hack/licenses "$dir/licenses" ./cmd ./cmd/candor-render ./cmd/candor-ui
}

# push_manager pushes the files of build_manager as an image, and prints its reference.
push_manager() {
  read_labels Dockerfile
  push_image candor "${BASE_IMAGE:-$(sed -n 's/^ARG BASE=//p' Dockerfile)}" --entrypoint /manager --user 65532:65532 "${labels[@]}"
}

# push_bundle DIR pushes the output of "hack/bundle.sh DIR" as an image, and prints its reference.
push_bundle() {
  local platform
  for platform in $PLATFORMS; do
    mkdir -p "$work/candor-bundle/$platform"
    cp -r "$1"/. "$work/candor-bundle/$platform"
  done
  read_labels "$1.Dockerfile"
  push_image candor-bundle "" "${labels[@]}"
}
