/* Readers of a vDSO expect one segment, which starts with the header of the file. */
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
