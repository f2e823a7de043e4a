# Builds the image that runs custom bundle tests for Operator SDK's scorecard.
# `make docker-build-scorecard` builds the binary first.
FROM scratch
COPY LICENSE /licenses/LICENSE
COPY bin/candor-scorecard /bin/candor-scorecard
USER 65532:65532
ENTRYPOINT ["/bin/candor-scorecard"]
