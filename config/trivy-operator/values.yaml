# Values for version 0.36.0 of Trivy Operator's Helm chart, on Kubernetes or OpenShift. Edit them if you have a proxy or your own CA.

# The components of OpenShift itself, which only a cluster upgrade can fix. A plain openshift-* would also exclude the operators that you
# install, such as those in openshift-operators and openshift-gitops. To scan a namespace, remove its pattern.
# Do not add Candor's namespace: the newer images that Candor proposes are scanned there.
excludeNamespaces: >-
  openshift-apiserver*, openshift-authentication*, openshift-catalogd, openshift-cloud-*, openshift-cluster-api,
  openshift-cluster-csi-drivers, openshift-cluster-machine-approver, openshift-cluster-node-tuning-operator,
  openshift-cluster-olm-operator, openshift-cluster-samples-operator, openshift-cluster-storage-operator, openshift-cluster-version,
  openshift-config*, openshift-console*, openshift-controller-manager*, openshift-dns*, openshift-etcd*, openshift-image-registry,
  openshift-*-infra, openshift-ingress*, openshift-insights, openshift-kube-*, openshift-machine-*, openshift-marketplace,
  openshift-monitoring, openshift-multus, openshift-network-*, openshift-oauth-apiserver, openshift-operator-controller,
  openshift-operator-lifecycle-manager, openshift-ovn-kubernetes, openshift-route-controller-manager, openshift-service-ca*,
  openshift-user-workload-monitoring

operator:
  # A pull Secret for images whose workloads have none, such as those from registry.redhat.io. Trivy also offers an image's credentials to
  # the registry of its Java database, so use a dedicated account, and never OpenShift's global pull secret. Also set trivy.javaDbRegistry
  # to your own mirror.
  # privateRegistryScanSecretsNames: {trivy-system: redhat-registry}
  # Large images and the Java database need more than the default of 5 minutes. Candor waits 15 minutes for the scan of a candidate.
  scanJobTimeout: 14m
  scanJobsConcurrentLimit: 5
  # Node scans need privileged Pods. Enable them for Candor's providers trivy/infra and trivy/cluster-infra.
  infraAssessmentScannerEnabled: false
  clusterComplianceEnabled: false
  # The proxy for downloading the configuration checks. noProxy must include the API server's address.
  # On OpenShift, copy both values from the status of proxy/cluster.
  # httpsProxy: http://proxy.example.com:3128
  # noProxy: .cluster.local,.svc,172.30.0.0/16

trivy:
  timeout: 12m0s
  # The file of each vulnerable library. It shows whether the library belongs to your application or to a tool in the base image.
  additionalVulnerabilityReportFields: Target,PackagePath
  resources:
    requests:
      cpu: 100m
      memory: 256Mi
      # On GKE Autopilot, Trivy's two databases exceed the default of 1 GiB. Set the request and the limit.
      # ephemeralStorage: 5Gi
    limits:
      cpu: "1"
      memory: 2Gi
      # ephemeralStorage: 5Gi
  # The containers of a Pod are scanned in parallel. With the default cache on disk, one scan holds its lock and the others fail.
  configFile:
    cache: {backend: memory}
    # Trivy scans one platform of each image, by default linux/amd64, and fails for a multi-platform image that lacks it.
    # With mixed nodes, choose the platform that more of your images have.
    # image: {platform: linux/arm64}
  # Trivy ignores OpenShift's mirror sets. Repeat those whose source is a whole host, because a key with a path makes the
  # installation fail. Docker Hub is index.docker.io, and no key may be a prefix of another.
  # registry:
  #   mirror: {index.docker.io: mirror.example.com/hub}
  # The proxy for the scan Jobs, which download the vulnerability database and the images.
  # httpsProxy: http://proxy.example.com:3128
  # noProxy: .cluster.local,.svc,172.30.0.0/16

# OpenShift's service CA, which signs the certificate of the internal registry. Trivy trusts all certificates in this directory in addition
# to the public CAs. For another private CA, create a ConfigMap in Trivy Operator's namespace, and add it to the sources.
trivyOperator:
  scanJobCustomVolumes:
  - name: private-cas
    projected:
      sources:
      - configMap: {name: openshift-service-ca.crt, optional: true}
  scanJobCustomVolumesMount:
  - {name: private-cas, mountPath: /etc/pki/tls/certs, readOnly: true}
  # If Trivy Operator's namespace enforces the Pod Security level restricted, uncomment this line and podSecurityContext.
  # Do not do so on OpenShift, which chooses the users itself.
  # scanJobPodTemplatePodSecurityContext: {runAsNonRoot: true, runAsUser: 10000, fsGroup: 10000, seccompProfile: {type: RuntimeDefault}}

# podSecurityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
