# docs_test.go runs the commands in the documentation and applies its manifests. This file supplies the values and steps that the pages
# leave to the reader.

# Pages that docs_test.go does not run.
excludedPages:
- docs/guides/findings/owners.md # test/integration/tickets
- docs/guides/findings/jira.md # test/integration/tickets
- docs/guides/findings/clusters.md # test/integration/clusters
- docs/guides/findings/staging.md # requires a second environment; test/demo and test/integration/fixes
- docs/guides/findings/merge.md # requires a second environment; test/demo and test/integration/fixes
- docs/guides/findings/shared-page.md # requires an issuer; scan_page_test.go and test/checks/sharedpage
- docs/operations/olm.md       # olm_test.go and olm_guide_test.go
- docs/operations/olm-fleet.md # olm_test.go
- docs/get-started/setup.md    # olm_guide_test.go and scan_tutorial_test.go
- docs/operations/backup.md    # backup_test.go and test/integration/fixes
- docs/operations/uninstall.md # uninstall_test.go and olm_test.go
- docs/guides/findings/openshift-scanners.md # requires another product; test/docs applies the manifests
- docs/guides/findings/compliance-operator.md # requires another product; test/docs applies the manifest
- docs/operations/olm-v1.md    # requires OLM v1
- docs/operations/downgrade.md # olm_guide_test.go

# Commands that contain any of these strings are not run.
skip:
# Require internet access or Docker.
- git clone
- kind create
- kind delete
- make kind-load
- make docker-build
- --repo https://
# Require other products.
- service/policy-reporter-ui
- certificates.cert-manager.io
- webhook-server-cert
- -n openshift-monitoring
- kubectl top
# Run by CI, test/demo, internal/inspect/plugin and olm_guide_test.go.
- make test
- make demo
- kubectl candor ui
- make olm-images
- release-files/olm.yaml
- subscription.operators.coreos.com
- delete clusterserviceversion
- catalogsource/candor
# Require several clusters; test/integration/clusters runs them.
- --context=
# Requires a hub; the specs of the pullrequest controller start one.
- --from-file=kubeconfig=

# Runs before every script.
prelude: |
  ROOT=$PWD PATH=$WORK/path:$PATH
  MANAGER="deployment/candor-controller-manager -n candor-system" FINDING=web-nginx-trivy-fa8dd5a24c3a
  cd "$WORK"
  trap 'kill $(jobs -p) 2>/dev/null || true' EXIT

  make() { command make -s -C "$ROOT" "$@" IMG="$E2E_IMG"; }
  oc() { kubectl "$@"; }
  # helm uses the chart and the image under test.
  helm() {
    if [ "$1" = install ] || [ "$1" = upgrade ]; then
      set -- "$@" --set "image.repository=${E2E_IMG%:*},image.tag=${E2E_IMG##*:}" \
        --set manager.envOverrides.CANDOR_LEADER_ELECTION_RETRY_PERIOD=1s --wait
    fi
    "$HELM" "$@"
  }
  eventually() { for _ in $(seq 120); do "$@" && return; sleep 1; done; return 1; }
  output_contains() { "${@:2}" 2>&1 | grep -- "$1"; }
  has_one_pod() { [ "$(kubectl get pods -n candor-system -o name | wc -l)" = 1 ]; }
  wait_for_rollout() { kubectl rollout status $MANAGER --timeout=3m; eventually has_one_pod; }
  # The manager needs its permissions to release the lease, so stop it first.
  uninstall_chart() { kubectl delete $MANAGER --cascade=foreground; helm uninstall candor -n candor-system; }
  # The kubelet updates mounted Secrets and ConfigMaps immediately when the pod changes.
  refresh_volumes() { kubectl annotate pods -n candor-system --all --overwrite refreshed="$RANDOM"; }
  # change_settings follows the recipe in settings.md, to which the pages link. It reads the settings as YAML from standard input.
  change_settings() {
    kubectl get configmap candor-settings -n candor-system || kubectl create configmap candor-settings -n candor-system
    kubectl patch configmap candor-settings -n candor-system --patch "$(echo data:; sed 's/^/  /')"
    kubectl delete pod -n candor-system -l app.kubernetes.io/name=candor,control-plane=controller-manager
    wait_for_rollout
  }
  # allow_secret NAMESPACE NAME follows the recipe in allow-secret.md, to which the guides link.
  allow_secret() {
    kubectl -n "$1" create role "read-$2" --verb=get --resource=secrets --resource-name="$2"
    kubectl -n "$1" create rolebinding "read-$2" --role="read-$2" --serviceaccount=candor-system:candor-controller-manager
  }
  # scan simulates a Trivy Operator scan of each revision of the tutorial's Deployment. The argument is the name of a sample report.
  scan() {
    eventually output_contains web- kubectl get replicasets -n team-a
    kubectl create --dry-run=client -o json -f "$ROOT/internal/findings/provider/trivy/testdata/reports/vulnerabilityreport-replicaset-$1.yaml" |
      jq --argjson revisions "$(kubectl get replicasets -n team-a -l app=web -o json)" '$revisions.items[] as $revision | .metadata = {
        name: $revision.metadata.name, namespace: "team-a",
        labels: {"trivy-operator.resource.kind": "ReplicaSet", "trivy-operator.resource.name": $revision.metadata.name, "trivy-operator.container.name": "nginx"}}
        | .report.artifact |= {repository, tag: ($revision.spec.template.spec.containers[0].image | split(":")[1])}' |
      kubectl apply -f -
  }

# Runs once. The Prometheus Operator CRDs are schemaless stubs, which are enough to check names and patches.
setup: |
  make release-files
  mkdir path crds
  ln -s "$ROOT"/{bin,charts,config,dist} .
  echo "$FAKE_CA" > fake-ca.crt
  cp "$ROOT"/test/kube/testdata/{trivy-crds/*,openreports-crds/*} crds
  for names in ServiceMonitor:servicemonitors PrometheusRule:prometheusrules Prometheus:prometheuses; do
    jq -n --arg kind "${names%:*}" --arg plural "${names#*:}" '{
      apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata: {name: "\($plural).monitoring.coreos.com"},
      spec: {group: "monitoring.coreos.com", scope: "Namespaced", names: {$kind, $plural}, versions: [{name: "v1", served: true, storage: true,
        schema: {openAPIV3Schema: {type: "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}' > "crds/${names#*:}.json"
  done
  kubectl create -f crds
  for namespace in team-a team-b falco pipelines; do kubectl create namespace $namespace; done

cleanup: |
  kubectl annotate fmp,fmcol --all -A fleetmanagement.grafana.com/skip-remote-delete=true || true
  make undeploy
  kubectl delete -f crds
  kubectl delete --ignore-not-found clusterrolebinding candor-metrics candor-metrics-test
  kubectl delete --ignore-not-found namespace team-a team-b falco fleet imported pipelines payments

# The pages run in this order on the same installation. Each page is one Bash script.
#
#   files    a path or a glob pattern
#   sections the headings whose commands run; by default, all
#   before   commands to insert before the first line that contains the key
#   replace  values for placeholders
#   after    commands that check the result or prepare for the next page
pages:
# scan_tutorial_test.go runs the rest of the tutorial.
- files: docs/get-started/findings.md
  sections: [3. Install Candor, 4. Create a policy]
  replace:
    go install: GOBIN=$WORK/path go install -C "$ROOT"
    # The reports of these tests name public images, so Candor must not search for newer ones.
    -f config/samples/setup.yaml: >-
      -f <(sed -e 's|https://[^/]*|https://exploits.invalid|' -e s/github.com/git.invalid/ -e s/Suggest/Disabled/ config/samples/setup.yaml)
  after: |
    # There is no scanner here. scan_tutorial_test.go waits until all checks pass.
    eventually output_contains "^Manager *ok" kubectl candor check
    # The Pod must not start, because a clean scan of an image that still runs resolves nothing.
    kubectl create deployment web -n team-a --image=nginx:1.25.1 --dry-run=client -o json |
      jq '.spec.template.spec.containers[0].imagePullPolicy = "Never"' | kubectl create -n team-a -f -
    scan checkout; eventually kubectl get finding $FINDING -n team-a
    kubectl apply -n team-a -f "$ROOT/config/samples/candor_v1alpha1_signalpolicy.yaml"
    kubectl delete clustersignalpolicy/platform

- files: docs/concepts/overview.md
  before:
    kubectl wait: | # The cluster cannot pull the image, and a Pod that is not ready proves no fix.
      kubectl scale deployment web -n team-a --replicas=0
      kubectl wait pods -n team-a -l app=web --for=delete
      scan without-vulnerabilities
  replace:
    --timeout=1h: --timeout=1m
  after: |
    kubectl scale deployment web -n team-a --replicas=1
    scan checkout

- files: docs/guides/findings/unscanned.md

- files: docs/guides/findings/trivy.md
  after: kubectl delete cronjob mesh-proxy -n default

- files: docs/guides/findings/openreports.md

- files: docs/guides/findings/policy-reporter.md
  replace:
    kubectl get reports: eventually kubectl get reports

- files: docs/guides/findings/policies.md
  before:
    kubectl label: kubectl create secret generic candor-sinks -n candor-system --from-literal=slack=https://hooks.slack.invalid
  after: kubectl delete -n candor-system clustersignalpolicy/production secret/candor-sinks

- files: docs/guides/findings/receive.md
  before:
    create secret generic signals: allow_secret team-a signals
    kubectl get validatingwebhookconfiguration: wait_for_rollout
  replace:
    curl: output_contains created curl --retry 5 --retry-connrefused

- files: docs/guides/findings/falco.md

- files: docs/guides/findings/enable-receiver.md
  before:
    kubectl create secret tls: openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=signals -keyout tls.key -out tls.crt

- files: docs/guides/findings/explain.md
  before:
    kubectl patch clustersignalpolicy: kubectl apply -f "$ROOT/config/samples/candor_v1alpha1_clustersignalpolicy.yaml"
    kubectl get explanations: eventually output_contains Pending kubectl get explanations
  replace:
    '"provider": "Anthropic"': '"provider": "Anthropic", "baseURL": "https://llm.invalid"'
    finding NAME: finding $FINDING
    explanation NAME: $(kubectl get explanations -o name | head -n 1)

- files: docs/guides/findings/llm-budget.md
  after: kubectl delete clustersignalpolicy/platform

- files: docs/guides/findings/notify.md
  before:
    create secret: |
      allow_secret team-a slack
      change_settings <<< 'CANDOR_NOTIFICATION_ALLOW_CIDRS: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16'
  replace:
    "'https://hooks.slack.com/services/…'": http://$FAKE_HOST:8080/notifications
  after: output_contains team-a kubectl get --raw "${FAKE_PATH}notifications"

- files: docs/guides/findings/notify-webhook.md
  before:
    openssl dgst: TIMESTAMP=1 BODY={} KEY=key
  after: kubectl delete secret alerts -n team-a

- files: docs/guides/findings/kubectl-plugin.md
  replace:
    go install -C candor: GOBIN=$WORK/path go install -C "$ROOT"
    "sudo ": ""
    /usr/local/bin: path
    "2027-03-31": 30d
    --id=CVE-2024-3094: --id=CVE-2023-23914
    kubectl candor cve CVE-2024-3094: output_contains Deployment/web kubectl candor cve CVE-2023-23914
  after: output_contains suppress kubectl __complete candor ""

- files: docs/guides/findings/installed-packages.md
  before:
    -f packages.txt: echo xz@5.6.0 > packages.txt

- files: docs/get-started/message.md
  replace:
    --id=CVE-2024-3094: --id=CVE-2023-23914
    kubectl candor cve CVE-2024-3094: output_contains Deployment/web kubectl candor cve CVE-2023-23914
  after: kubectl delete suppressions -n team-a --all

- files: docs/get-started/preview.md
  replace:
    go install -C candor: GOBIN=$WORK/path go install -C "$ROOT"
    kubectl candor preview -A: output_contains Deployment/web kubectl candor preview -A --kev=none
    kubectl candor preview -f reports.json: output_contains rebuild kubectl candor preview -f reports.json --kev=none

- files: docs/guides/findings/ui.md

- files: docs/guides/findings/export.md
  replace:
    --since=2026-11-01 --until=2026-11-30: --since=30d
  after: grep -q Deployment/web vulnerabilities.csv; grep -q Deployment/web report.html

- files: docs/guides/findings/own-images.md

- files: docs/guides/findings/new-exploit.md
  replace:
    # No scanner would replace the reports, and some containers have none.
    --all -n team-a: --all -n team-a --dry-run=server
    --exit-code: --exit-code || [ $? -ge 2 ]
  after: grep -q Deployment/web vulnerabilities.csv

- files: docs/guides/findings/deadlines.md

- files: docs/guides/findings/prioritize.md
  before:
    kubectl wait: |
      jq -n '{dateReleased: (now | todate), vulnerabilities: [{cveID: "CVE-2023-23914", dateAdded: "2024-01-01"}]}' > kev.json
      kubectl create configmap candor-exploit-data -n candor-system --from-file=kev.json
      refresh_volumes
      kubectl patch finding $FINDING -n team-a --type=json -p '[{"op": "replace", "path": "/spec/history/bySeverity/0/deadlineStartTime", "value": "2024-01-01T00:00:00Z"},
        {"op": "add", "path": "/spec/history/open/0/deadlineStartTime", "value": "2024-01-01T00:00:00Z"}]'
      kubectl patch signalpolicy default -n team-a --type=merge -p '{"spec": {"deadlines": {"criticalDays": 7}}}'
      kubectl wait finding/$FINDING -n team-a --for=condition=Overdue
      kubectl patch operatingpolicy default --type=merge -p '{"spec": {"exploitData": {"kev": {"url": null, "file": "kev.json"}, "epss": null}}}'
    kubectl get findings: eventually output_contains CVE-2023-23914 kubectl candor top -A; kubectl delete configmap candor-exploit-data -n candor-system
  replace:
    curl -sf https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json: curl -sf file://$WORK/kev.json

- files: docs/guides/findings/suppress.md
  after: kubectl delete suppression web-writable-root -n team-a

- files: docs/guides/findings/import-ignore-file.md
  before:
    kubectl candor import: echo CVE-2023-38545 > .trivyignore

- files: docs/guides/findings/vex.md

- files: docs/guides/findings/vex-export.md
  after: kubectl delete clustersuppressions,vexsources --all

- files: docs/guides/findings/image-updates.md
  replace:
    imageupdate NAME: imageupdate --all # fixes are disabled here, so no ImageUpdate has a name to insert

- files: docs/guides/findings/namespace-fixes.md
  after: kubectl delete -n team-a role/candor-scan rolebinding/candor-scan

- files: docs/guides/findings/private-registries.md
  before:
    kubectl create secret: |
      echo '{"auths": {}}' > registry.json
  after: kubectl delete secret candor-registry -n candor-system

- files: docs/guides/findings/git.md
  before:
    kubectl apply: echo token > token.txt
  replace:
    # There is no Git server here. scan_tutorial_test.go applies these policies.
    -f setup.yaml: --dry-run=client -f config/samples/setup.yaml
    kubectl candor check --wait=10m: '{ kubectl candor check || [ $? = 2 ]; } | grep ^Git'
  after: kubectl delete secret candor-git -n candor-system

- files: docs/guides/findings/pull-requests.md

- files: docs/guides/findings/argocd-hub.md

- files: docs/operations/allow-secret.md
  replace:
    kubectl auth: eventually kubectl auth

- files: docs/get-started/fleet-management.md
  before:
    kubectl create secret: echo "$FAKE_PASSWORD" > token.txt
    kubectl create namespace: |
      kubectl create configmap candor-fleet-ca -n candor-system --from-file=ca.crt=fake-ca.crt
      kubectl patch $MANAGER --patch-file="$ROOT/test/e2e/testdata/manager-trusts-fakefleet.yaml"
      wait_for_rollout
  replace:
    STACK-ID: $FAKE_USER
    fleet-management-prod-001.grafana.net': "'$FAKE_HOST"
  after: | # the tutorial deletes the Secret, which the guides need
    kubectl create secret generic candor-fleet -n candor-system \
      --from-literal=base-url=https://$FAKE_HOST --from-literal=username=$FAKE_USER --from-file=password=token.txt
    kubectl rollout restart $MANAGER; wait_for_rollout

- files: docs/guides/fleet/discovery.md

- files: docs/guides/fleet/move-to-git.md
  before:
    kubectl candor fleet export: | # the fake's collectors have no remote attributes to export
      kubectl get fmcol -n imported -o name | xargs -n 1 kubectl patch -n imported --type=merge -p '{"spec": {"remoteAttributes": {"rack": "7"}}}'
  after: |
    kubectl get fmp -n pipelines -o json | jq -e '[.items[].spec.deletionPolicy] | unique == ["Delete"]'
    kubectl get fmpd,fmp -n imported -o json | jq -e '.items == []'

- files: docs/guides/fleet/rollout.md
  replace:
    --timeout=20m: --timeout=2m

- files: docs/guides/fleet/stop.md

- files: docs/guides/fleet/pipelines.md
  before:
    condition=Validated: kubectl annotate fmp logs -n fleet fleetmanagement.grafana.com/dry-run=true
  replace:
    team="platform": collector.os="linux"
    NAME -n NAMESPACE: logs -n fleet
    --timeout=20m: --timeout=2m

- files: docs/guides/fleet/rename.md

- files: docs/guides/fleet/set-attributes.md

- files: docs/guides/fleet/attributes.md
  before:
    kubectl create secret: echo token > cmdb-token.txt; allow_secret imported cmdb
  replace:
    <<'END': <<END
    https://cmdb.example.com/api/v1/hosts: "https://$FAKE_HOST/records\n      caCertificates: $(jq -Rs . fake-ca.crt)"
  after: wait_for_rollout

- files: docs/guides/fleet/tenancy.md
  replace:
    kubectl create -n payments --as=jane: output_contains "TenantPolicy payments" kubectl create -n payments --as=jane

- files: docs/guides/fleet/team-attributes.md

- files: docs/operations/monitoring.md
  replace:
    curl: curl --retry 5 --retry-connrefused
  after: |
    kubectl delete clusterrolebinding candor-metrics
    kubectl set env $MANAGER CANDOR_PPROF_BIND_ADDRESS=127.0.0.1:6060
    wait_for_rollout

- files: docs/operations/openshift.md
  before:
    openshift.yaml: kubectl create namespace openshift-monitoring
  replace:
    -n pipelines: -n team-a --dry-run=server

- files: docs/operations/openshift-alertmanager.md
  after: |
    kubectl delete -f "$ROOT/dist/release-files/openshift.yaml" -f "$ROOT/dist/release-files/alertmanager-sender.yaml" --ignore-not-found
    kubectl delete namespace openshift-monitoring

- files: docs/operations/troubleshooting.md
  replace:
    NAMESPACE: team-a
    kubectl candor check: eventually output_contains "^Manager *ok" kubectl candor check

- files: docs/runbooks/*.md
  before:
    # The cluster is healthy, so the searches for problems find nothing.
    kubectl describe operatingpolicy: set -o pipefail; grep() { command grep "$@" || [ $? = 1 ]; }
  replace:
    # Earlier pages have left problems, such as missing exploit data, so the check fails.
    kubectl candor check: '{ kubectl candor check || [ $? = 2 ]; } | command grep ^Sinks'
    fmp NAME -n NAMESPACE: fmp logs -n fleet
    fmeas NAME -n NAMESPACE: fmeas cmdb -n imported
    curl: curl --fail --retry 5 --retry-connrefused
  after: wait_for_rollout

- files: docs/operations/hardening.md
  before:
    kubectl create rolebinding: kubectl delete fmpd,fmcd,fmp,fmcol --all -A --timeout=2m # the page blocks access to fakefleet
    kubectl apply -k config/network-policy: wait_for_rollout
  after: |
    kubectl delete networkpolicies -n candor-system --all
    kubectl delete configmap candor-settings -n candor-system

- files: docs/operations/upgrade.md
  before:
    make deploy: uninstall_chart
  after: kubectl delete -n candor-system -f "$ROOT/dist/release-files/admission.yaml"

- files: CHANGELOG.md

- files: docs/operations/migrate-*.md
  sections: [Replace the Helm release in place]
  before:
    helm get values: |
      kubectl delete $MANAGER --cascade=foreground
      helm install candor charts/candor -n candor-system --take-ownership --force-conflicts
  replace:
    NAMESPACE: candor-system
    RELEASE: candor

- files: docs/operations/migrate-fleet.md
  sections: [Migrate from fleet-management-operator, Keep edits from Grafana]
  before:
    kubectl scale: |
      kubectl create deployment old -n NAMESPACE --image=old --replicas=0
      kubectl label deployment old -n NAMESPACE app.kubernetes.io/name=fleet-management-operator app.kubernetes.io/instance=RELEASE
    kubectl get fmp: kubectl delete deployment old -n NAMESPACE; wait_for_rollout
  replace:
    NAMESPACE: candor-system
    RELEASE: candor

- files: docs/operations/migrate-candor.md
  sections: [Migrate from the other Candor]
  after: kubectl delete configmap candor-settings -n candor-system

- files: docs/operations/install.md
  before:
    helm install candor charts: kubectl delete $MANAGER --cascade=foreground
    make deploy: uninstall_chart
  replace:
    go install: GOBIN=$WORK/path go install -C "$ROOT"
    helm install: helm upgrade --install --take-ownership --force-conflicts # Candor is already installed

- files: docs/operations/settings.md
  replace:
    kubectl logs: eventually output_contains CANDOR_NOTIFICATION_ALLOW_CIDRS kubectl logs

- files: docs/operations/private-cas.md
  before:
    kubectl create: openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=example -keyout /dev/null -out ca.crt
    kubectl logs: kubectl rollout restart $MANAGER; wait_for_rollout # this manager sends no requests
  replace:
    kubectl logs: eventually output_contains "Loaded a CA bundle" kubectl logs

- files: docs/operations/manager-pod.md
  after: kubectl rollout status $MANAGER --timeout=3m # the page has added a second replica

- files: docs/operations/certificates.md
