/* Gives much memory back while another thread keeps waking up. Afterwards, the memory must be empty. */
#include <pthread.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

/* The kernel frees about 10,000 pages at a time, so it pauses in the middle of some page tables. */
#define SIZE (128L << 20)
#define PAGE 4096

static void *interrupt(void *unused)
{
	struct sched_param first = { .sched_priority = 1 };

	pthread_setschedparam(pthread_self(), SCHED_FIFO, &first);
	for (unsigned turn = 0;; turn++)
		usleep(1000 + turn * 737 % 6000);
	return unused;
}

int main(void)
{
	volatile char *memory = mmap(0, SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	pthread_t other;

	pthread_create(&other, 0, interrupt, 0);
	for (int round = 0; round < 60; round++) {
		madvise((void *)memory, SIZE, MADV_POPULATE_WRITE);
		for (long at = 0; at < SIZE; at += 32 * PAGE)
			memory[at] = 1;
		madvise((void *)memory, SIZE, MADV_DONTNEED);
		for (long at = 0; at < SIZE; at += 32 * PAGE)
			if (memory[at])
				return !printf("round %d: page %ld is still there\n", round, at / PAGE);
	}
	puts("empty");
}
