/** Translates between real and simulated paths. */
import { toProjectPath, type BuildOverlay } from './build-overlay.ts';
import { isInside, toHostPath, toSimulatedPath } from './paths.ts';

/** The cache size limit, which is far above the number of modules in a project. */
const MAX_REMEMBERED_PATHS = 50_000;

export type Mount = readonly [real: string, inside: string];

/** A mount table. It caches module paths, because they're needed again every time a process starts. */
export class Mounts {
  readonly all: readonly Mount[];
  readonly overlay: BuildOverlay | undefined;
  /** The simulated paths that are known to match their real files' names exactly. */
  readonly spelledRight = new Set<string>();
  readonly #insideByHost = new Map<string, string>();
  readonly #hostByInside = new Map<string, string>();

  constructor(all: readonly Mount[], overlay?: BuildOverlay) {
    this.overlay = overlay;
    this.all = all;
  }

  toInside(hostFile: string): string {
    let inside = this.#insideByHost.get(hostFile);
    if (inside !== undefined) return inside;
    const file = toSimulatedPath(toProjectPath(hostFile));
    const mount = this.all.find(([real]) => isInside(file, real));
    inside = mount === undefined ? file : mount[1] + file.slice(mount[0].length);
    if (this.#insideByHost.size < MAX_REMEMBERED_PATHS) {
      this.#insideByHost.set(hostFile, inside);
      this.#hostByInside.set(inside, this.toHost(inside));
    }
    return inside;
  }

  toHost(file: string): string {
    const known = this.#hostByInside.get(file);
    if (known !== undefined) return known;
    const mount = this.all.find(([, inside]) => isInside(file, inside));
    const host = toHostPath(mount === undefined ? file : mount[0] + file.slice(mount[1].length));
    return this.overlay?.toContent(host) ?? host;
  }
}
