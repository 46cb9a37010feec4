/* Compares the time that a program reads by itself with the kernel's, while the clock is slowed down and set. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/timex.h>
#include <time.h>
#include <unistd.h>

#define MS 1000000L
#define SECOND (1000 * MS)

static long own(clockid_t clock)
{
	struct timespec now;

	clock_gettime(clock, &now);
	return now.tv_sec * SECOND + now.tv_nsec;
}

static long kernels(clockid_t clock)
{
	struct timespec now;

	syscall(SYS_clock_gettime, clock, &now);
	return now.tv_sec * SECOND + now.tv_nsec;
}

static void require(int holds, const char *otherwise)
{
	if (!holds)
		exit(!puts(otherwise));
}

static void compare(void)
{
	const clockid_t clocks[] = { CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_BOOTTIME, CLOCK_MONOTONIC_RAW,
				     CLOCK_REALTIME_COARSE, CLOCK_MONOTONIC_COARSE };
	long last = own(CLOCK_MONOTONIC), end = last + SECOND / 2;

	for (int turn = 0; last < end; turn++) {
		clockid_t clock = clocks[turn % 6];
		long before = kernels(clock), read = own(clock), after = kernels(clock);

		require(before <= read && read <= after + MS, "differs from the kernel's");
		for (int count = 0; count < 50000; count++) {
			read = own(CLOCK_MONOTONIC);
			require(read >= last, "went backward");
			last = read;
		}
	}
}

static long readings(long (*read)(clockid_t))
{
	long count = 0;

	for (long end = read(CLOCK_MONOTONIC) + SECOND / 2; read(CLOCK_MONOTONIC) < end;)
		count++;
	return count;
}

static void adjust(struct timex how)
{
	require(adjtimex(&how) >= 0, "can't be adjusted");
	compare();
}

int main(void)
{
	adjust((struct timex){ .modes = ADJ_TICK, .tick = 9000 });
	adjust((struct timex){ .modes = ADJ_TICK, .tick = 10000 });
	adjust((struct timex){ .modes = ADJ_SETOFFSET, .time.tv_sec = 3600 });
	adjust((struct timex){ .modes = ADJ_SETOFFSET, .time.tv_sec = -3600 });
	require(readings(own) > 5 * readings(kernels), "as slow as a system call");
	puts("right");
}
