#include "core/random.h"

#include "core/tracee.h"

static uint64_t order_state;
static uint64_t byte_state;

void seed_random(uint32_t seed) {
  order_state = seed;
  byte_state = ~(uint64_t)seed;
}

/* SplitMix64 (Steele et al., OOPSLA 2014). */
uint64_t mix_bits(uint64_t bits) {
  bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
  return bits ^ (bits >> 31);
}

static uint64_t next_random(uint64_t *state) { return mix_bits(*state += 0x9e3779b97f4a7c15); }

uint64_t choose(uint64_t count) { return next_random(&order_state) % count; }

void fill_random(void *bytes, size_t length) {
  for (size_t done = 0; done < length; done += sizeof(uint64_t)) {
    uint64_t bits = next_random(&byte_state);
    memcpy((char *)bytes + done, &bits, MIN(sizeof bits, length - done));
  }
}

long on_getrandom(address_t buffer, size_t length) {
  char bytes[1 << 16];
  length = MIN(length, sizeof bytes);
  fill_random(bytes, length);
  TRY(write_memory(buffer, bytes, length));
  return length;
}

static long read_device(struct file *file, void *bytes, size_t length, int flags) {
  fill_random(bytes, length);
  return length;
}

static long write_device(struct file *file, const void *bytes, size_t length) { return length; }

const struct file_type RANDOM_DEVICE = {.mode = S_IFCHR, .read = read_device, .write = write_device};
