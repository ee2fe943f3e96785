const PAUSE_MILLIS = 1000;

/** Asks each second until `probe` says yes, at most so many times; tells whether it did. */
export async function poll(times: number, probe: () => Promise<boolean>): Promise<boolean> {
  for (let asked = 0; asked < times; asked++) {
    if (await probe()) return true;
    await new Promise((resume) => setTimeout(resume, PAUSE_MILLIS));
  }
  return false;
}
