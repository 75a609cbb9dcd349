apiVersion: v2
name: sentinel-ha
description: A Redis master with replicas, kept available by Sentinel HA
type: application
version: 1.5.0
appVersion: 1.5.0
kubeVersion: ">=1.25.0-0"
