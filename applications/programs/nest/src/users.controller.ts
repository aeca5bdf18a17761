import { Body, Controller, Post } from '@nestjs/common';
import { IsString } from 'class-validator';
import { UsersService } from './users.service';

class NewUser {
  @IsString()
  name!: string;
}

@Controller()
export class UsersController {
  constructor(private readonly users: UsersService) {}

  @Post()
  add(@Body() user: NewUser): string {
    return this.users.add(user.name);
  }
}
