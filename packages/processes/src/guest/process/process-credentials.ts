/** A process's user and group. Processes don't run as root, so they can't change either one. */
import { codedError, invalidType } from '../../errors/argument-errors.ts';
import { OS_CONSTANTS } from '../../node-internals/linux-constants.ts';

/** Used as both the user id and the group id. */
export const USER_ID = 1_000;

const IDS: Readonly<Record<string, number>> = { root: 0, node: USER_ID, nobody: 65_534, nogroup: 65_534 };

function createSetter(syscall: string, kind: 'User' | 'Group'): (id: unknown) => void {
  return (id) => {
    if (typeof id !== 'number' && typeof id !== 'string') throw invalidType('id', 'one of type number or string', id);
    if (typeof id === 'string' && !Object.hasOwn(IDS, id))
      throw codedError('ERR_UNKNOWN_CREDENTIAL', `${kind} identifier does not exist: ${id}`);
    if ((IDS[id] ?? id) === USER_ID) return;
    throw Object.assign(new Error('EPERM, Operation not permitted'), {
      errno: OS_CONSTANTS.errno['EPERM'],
      code: 'EPERM',
      syscall,
    });
  };
}

export function createCredentials(): object {
  return {
    getuid: () => USER_ID,
    geteuid: () => USER_ID,
    getgid: () => USER_ID,
    getegid: () => USER_ID,
    getgroups: () => [USER_ID],
    setuid: createSetter('setuid', 'User'),
    seteuid: createSetter('seteuid', 'User'),
    setgid: createSetter('setgid', 'Group'),
    setegid: createSetter('setegid', 'Group'),
  };
}
