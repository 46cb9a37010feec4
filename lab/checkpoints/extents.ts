/** Where a sparse file has data. Node cannot ask the kernel for that; Perl, which every Debian has, can. */
import { run } from '../../software/builder/process.ts';

export interface Extent {
  from: number;
  /** The first byte after it. */
  to: number;
}

/** 3 and 4 are SEEK_DATA and SEEK_HOLE of lseek(2). */
const SEEK = `
  open my $file, "<", $ARGV[0] or die "$ARGV[0]: $!\\n";
  for (my $at = 0; defined($at = sysseek($file, $at, 3)); ) {
    my $end = sysseek($file, $at, 4);
    print $at + 0, " ", $end + 0, "\\n";
    $at = $end;
  }`;

export async function extentsOf(file: string): Promise<Extent[]> {
  const { output } = await run(['perl', '-e', SEEK, file], {
    what: `finding the allocated blocks of ${file}`,
  });
  return Array.from(output.matchAll(/^(\d+) (\d+)$/gm), ([, from, to]) => ({
    from: Number(from),
    to: Number(to),
  }));
}
