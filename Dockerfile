ARG BUILDER=docker.io/library/golang:1.27.4@sha256:205c7636d74e0ffbe3d007162df7d74f859f5a8c8322dfb9f907977686c126cf
ARG BASE=gcr.io/distroless/static-debian13:nonroot@sha256:f7f8f729987ad0fdf6b05eeeae94b26e6a0f613bdf46feea7fc40f7bd72953e6

FROM --platform=$BUILDPLATFORM ${BUILDER} AS builder
ARG TARGETOS=linux
ARG TARGETARCH
ARG VERSION=dev
ARG GITHUB_REPOSITORY=candor-dev/candor
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN go run ./hack/licenses /licenses ./cmd ./cmd/candor-render ./cmd/candor-ui
RUN CGO_ENABLED=0 GOOS=${TARGETOS} GOARCH=${TARGETARCH} go build -trimpath -buildvcs=false \
    -ldflags "-s -w -X github.com/candor-dev/candor/internal/app.Version=${VERSION} -X github.com/candor-dev/candor/internal/app.Repository=${GITHUB_REPOSITORY}" \
    -o /manager ./cmd && \
    CGO_ENABLED=0 GOOS=${TARGETOS} GOARCH=${TARGETARCH} go build -trimpath -buildvcs=false -ldflags "-s -w" -o /candor-render ./cmd/candor-render && \
    CGO_ENABLED=0 GOOS=${TARGETOS} GOARCH=${TARGETARCH} go build -trimpath -buildvcs=false -ldflags "-s -w" -o /candor-ui ./cmd/candor-ui

FROM ${BASE}
ARG VERSION=dev
# hack/release.sh also reads these labels. OpenShift certification requires the first seven labels.
LABEL name="candor"
LABEL vendor="The Candor Authors"
LABEL maintainer="The Candor Authors"
LABEL version="${VERSION}"
LABEL release="1"
LABEL summary="Follows a new CVE from your scanner's report to its fix, and manages Grafana Fleet Management with custom resources"
LABEL description="Candor is a Kubernetes operator that follows a new CVE from your scanner's report to its fix."
LABEL org.opencontainers.image.title="Candor"
LABEL org.opencontainers.image.description="Follows a new CVE from your scanner's report to its fix, and manages Grafana Fleet Management with custom resources"
LABEL org.opencontainers.image.source="https://github.com/candor-dev/candor"
LABEL org.opencontainers.image.licenses="Apache-2.0"
LABEL org.opencontainers.image.version="${VERSION}"
COPY --from=builder /licenses /licenses
COPY --from=builder /manager /manager
COPY --from=builder /candor-render /candor-render
COPY --from=builder /candor-ui /candor-ui
USER 65532:65532
ENTRYPOINT ["/manager"]
