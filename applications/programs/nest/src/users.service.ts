import { Injectable } from '@nestjs/common';

@Injectable()
export class UsersService {
  readonly #names = new Set<string>();

  add(name: string): string {
    this.#names.add(name);
    return name;
  }
}
