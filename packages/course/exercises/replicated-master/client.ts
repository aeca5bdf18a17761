//< file-system/client.ts
