# Examples for the ClusterServiceVersion. OpenShift's console starts each form from one of them, and a user changes only the values that
# they came for. Give an example no further selector, which would stay and then match nothing.
#
# The form also fills in the defaults inside optional objects, which enables features or lacks required fields. A null prevents that.
resources:
- signalpolicy.yaml
- finding.yaml
- suppression.yaml
- clustersignalpolicy.yaml
- clustersuppression.yaml
- vexsource.yaml
- operatingpolicy.yaml
- explanation.yaml
- imageupdate.yaml
- pipeline.yaml
- collector.yaml
- remoteattributepolicy.yaml
- pipelinediscovery.yaml
- collectordiscovery.yaml
- externalattributesync.yaml
- tenantpolicy.yaml
