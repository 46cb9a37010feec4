/** Devices on one network, and what each of them holds. Texts may hold `code` in backticks. */
export interface Network {
  /** What the picture shows: its name for screen readers. */
  title: string;
  caption?: string;
  /** Written on the line that connects the devices. */
  name: string;
  /** The devices on either side of the line, from left to right. */
  above?: readonly Device[];
  below: readonly Device[];
}

export interface Device {
  name: string;
  address?: string;
  text?: string;
  /** Programs or data. Something that is `marked` stands out, and the caption says why. */
  holds?: readonly (string | { marked: string })[];
  /** It isn't there yet, or no longer. */
  absent?: boolean;
}
