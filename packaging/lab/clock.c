/* The clock of a box: its programs ask for the time of day, and get the machine's moved by as many seconds
 * as /run/clock says. What is counted (monotonic clocks, waits) goes on as it does.
 * libfaketime does all that too, but Java's waits then spin, and a start takes half a minute. */
#define _GNU_SOURCE
#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static long moved(time_t machine) {
  static _Atomic long looked = 0, seconds = 0;
  /* ping and fping compare it with the time at which the kernel took a packet. */
  if (strstr(program_invocation_short_name, "ping")) return 0;
  if (atomic_exchange(&looked, machine) != machine) {
    FILE *file = fopen("/run/clock", "re");
    long read;
    if (file) {
      if (fscanf(file, "%ld", &read) == 1) atomic_store(&seconds, read);
      fclose(file);
    }
  }
  return atomic_load(&seconds);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  int result = (int)syscall(SYS_clock_gettime, clock, now);
  if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += moved(now->tv_sec);
  return result;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
  struct timespec exact;
  (void)zone;
  clock_gettime(CLOCK_REALTIME, &exact);
  now->tv_sec = exact.tv_sec;
  now->tv_usec = exact.tv_nsec / 1000;
  return 0;
}

time_t time(time_t *now) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  if (now) *now = exact.tv_sec;
  return exact.tv_sec;
}
