/* Offers a page to the kernel, and then lets the kernel write to it. The page must survive a lack of memory. */
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

int main(void)
{
	char *page = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	int ends[2];

	page[0] = 'x';
	if (madvise(page, 4096, MADV_FREE) || pipe(ends) || write(ends[1], "kept", 5) != 5 ||
	    read(ends[0], page, 5) != 5 || madvise(page, 4096, MADV_PAGEOUT))
		return 1;
	puts(page);
}
