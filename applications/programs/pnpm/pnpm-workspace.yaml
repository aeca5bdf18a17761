packages:
  - apps/*
  - libs/*
