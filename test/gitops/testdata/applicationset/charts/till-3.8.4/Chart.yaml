apiVersion: v2
name: till
version: 3.8.4
