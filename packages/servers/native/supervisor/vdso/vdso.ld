/* vDSO parsers expect a single segment that starts with the ELF header. */
PHDRS {
  all PT_LOAD FILEHDR PHDRS FLAGS(5);
  dynamic PT_DYNAMIC FLAGS(4);
}

SECTIONS {
  . = SIZEOF_HEADERS;
  .hash : { *(.hash) } :all
  .dynamic : { *(.dynamic) } :all :dynamic
  .text : { *(.text*) *(.rodata*) } :all
  /DISCARD/ : { *(.eh_frame*) *(.note*) }
}

/* For x86-64 and for arm64. */
VERSION {
  LINUX_2.6 { global: __vdso_*; local: *; };
  LINUX_2.6.39 { global: __kernel_*; };
}
