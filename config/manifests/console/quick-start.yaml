apiVersion: console.openshift.io/v1
kind: ConsoleQuickStart
metadata:
  name: candor-findings
spec:
  displayName: Follow a CVE to its fix with Candor
  description: Turn scanner reports into Findings, and suppress a risk that you accept.
  durationMinutes: 10
  tags: [security]
  prerequisites:
  - A scanner such as Trivy Operator is installed.
  - You can edit a project that runs a workload.
  accessReviewResources:
  - {group: candor.dev, resource: signalpolicies, verb: create}
  introduction: >-
    Candor is a Kubernetes operator that follows a new CVE from your scanner's report to its fix. It sends one message, and opens a
    pull request for an image that a scan has shown to be better. It can merge routine fixes itself, into staging first. When the
    next scan confirms the fix, Candor records the CVE as resolved. It also manages Grafana Fleet Management pipelines as custom resources.
  tasks:
  - title: Create a SignalPolicy
    description: |-
      1. Select your application's project. Do not use `candor-system`.
      2. Open **Installed Operators**, and select **Candor**.
      3. On the **Signal Policy** tab, click **Create SignalPolicy**, and switch to **YAML view**.
      4. Under **Samples**, try **Track severe problems**, and click **Create**.
    review:
      instructions: Does the status of the SignalPolicy include **Ready**?
      failedTaskHelp: Open the SignalPolicy. The messages under **Conditions** give the cause.
  - title: Review the Findings
    description: |-
      1. Open the **Finding** tab. Findings appear after the first scan, which takes a few minutes.
      2. Select a Finding whose status is **Open**. The details show the workload, the severity and the number of fixable vulnerabilities.
      3. To see the most important entries and their fixed versions, open the **YAML** tab.
    review:
      instructions: Does the list contain a Finding?
      failedTaskHelp: >-
        See [Troubleshooting](https://github.com/candor-dev/candor/blob/main/docs/operations/troubleshooting.md#why-did-nothing-appear).
  - title: Suppress a vulnerability
    description: |-
      1. On the **YAML** tab of a Finding, copy the ID of a vulnerability from `spec.evidence.top`.
      2. On the **Suppression** tab, click **Create Suppression**.
      3. Replace the example's vulnerability ID and reason with yours, and click **Create**.
    review:
      instructions: Does the **Ready** condition of the Suppression report a matching Finding?
      failedTaskHelp: Check that the Suppression is in the same project as the Finding, and that the ID is spelled correctly.
  conclusion: >-
    When you deploy a fix, the Finding becomes **Resolved**. Next, you can
    [get a Slack message and a pull request](https://github.com/candor-dev/candor/blob/main/docs/get-started/setup.md).
