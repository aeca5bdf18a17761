/** The folder of the installed programs. `createProject` replaces this file in its copy of the project. */
export const PROGRAMS = '/opt/barksim-published-bugs';
