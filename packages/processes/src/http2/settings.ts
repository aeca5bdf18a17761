/** The settings of one end of a connection (RFC 9113, section 6.5). */
import { ERROR, MAX_INT31, ProtocolViolation } from '@barksim/wire/http2';

const UNLIMITED = 2 ** 32 - 1;
const ENTRY_BYTES = 6;

export const SETTING = {
  headerTableSize: 1,
  enablePush: 2,
  maxConcurrentStreams: 3,
  initialWindowSize: 4,
  maxFrameSize: 5,
  maxHeaderListSize: 6,
  /** Enables extended CONNECT, which WebSockets over HTTP/2 use (RFC 8441). */
  enableConnectProtocol: 8,
} as const;

/** Setting values, keyed by id. Programs can add custom settings. */
export type Settings = Record<(typeof SETTING)[keyof typeof SETTING], number> & Partial<Record<number, number>>;

export const INITIAL_WINDOW_BYTES = 65_535;
export const MIN_FRAME_BYTES = 16_384;

export const DEFAULT_SETTINGS: Readonly<Settings> = {
  [SETTING.headerTableSize]: 4_096,
  [SETTING.enablePush]: 1,
  [SETTING.maxConcurrentStreams]: UNLIMITED,
  [SETTING.initialWindowSize]: INITIAL_WINDOW_BYTES,
  [SETTING.maxFrameSize]: MIN_FRAME_BYTES,
  [SETTING.maxHeaderListSize]: UNLIMITED,
  [SETTING.enableConnectProtocol]: 0,
};

/** Decodes the payload of a SETTINGS frame. Throws ProtocolViolation if it's malformed or too long. */
export function decodeSettings(payload: Buffer, maxEntries = Infinity): Partial<Settings> {
  const count = payload.length / ENTRY_BYTES;
  if (!Number.isInteger(count)) throw new ProtocolViolation('a setting is incomplete', ERROR.frameSize);
  if (count > maxEntries) throw new ProtocolViolation('too many settings', ERROR.enhanceYourCalm);
  const settings: Partial<Settings> = {};
  for (let at = 0; at < payload.length; at += ENTRY_BYTES)
    settings[payload.readUInt16BE(at)] = payload.readUInt32BE(at + 2);
  return settings;
}

/** Throws ProtocolViolation if a value is out of range. */
export function checkSettings(settings: Settings): void {
  if (settings[SETTING.initialWindowSize] > MAX_INT31)
    throw new ProtocolViolation('the initial window is too large', ERROR.flowControl);
  const frameBytes = settings[SETTING.maxFrameSize];
  const areSwitches = settings[SETTING.enablePush] <= 1 && settings[SETTING.enableConnectProtocol] <= 1;
  if (!areSwitches || frameBytes < MIN_FRAME_BYTES || frameBytes >= 2 ** 24)
    throw new ProtocolViolation('a setting is out of range');
}
