apiVersion: v2
name: cairn
description: A file storage, sync and sharing cluster
version: 1.0.0
appVersion: 1.0.0
