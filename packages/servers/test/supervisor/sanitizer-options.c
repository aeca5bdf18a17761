/* The supervisor traps RDTSC for itself too, so AddressSanitizer's allocator must not read the clock. */
__attribute__((no_sanitize_address)) const char *__asan_default_options(void) {
  return "allocator_release_to_os_interval_ms=-1";
}
