/** Where the programs are installed. `createProject` overwrites this file in its copy of the project. */
export const PROGRAMS = '/opt/barksim-published-bugs';
