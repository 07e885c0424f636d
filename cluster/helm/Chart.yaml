apiVersion: v2
name: cairn
description: A file storage, sync and sharing cluster
version: 0.1.0
appVersion: 0.1.0
