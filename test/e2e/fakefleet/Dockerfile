# Builds the image of a fake Fleet Management server for the end-to-end tests.
# `make docker-build-fakefleet` builds the binary first.
FROM scratch
COPY bin/fakefleet /fakefleet
USER 65532:65532
ENTRYPOINT ["/fakefleet"]
