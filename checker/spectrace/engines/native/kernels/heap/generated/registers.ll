; made from 51beae3a6a00f8f55209a57e1ac20de598b7773c081cda1bb71ec84e7bfd7752
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @locate_register(i64 %0) nounwind {
  %2 = and i64 %0, 1
  %3 = icmp eq i64 %2, 0
  %4 = ashr i64 %0, 7
  %5 = and i64 %4, -2
  br i1 %3, label %6, label %15
6:
  %7 = and i64 %0, 254
  %8 = icmp eq i64 %7, 10
  br i1 %8, label %15, label %9
9:
  %10 = and i64 %0, 2
  %11 = icmp eq i64 %10, 0
  %12 = select i1 %11, i64 4, i64 254
  %13 = and i64 %12, %0
  %14 = icmp eq i64 %13, 6
  br label %15
15:
  %16 = phi i64 [ %5, %9 ], [ %5, %6 ], [ %0, %1 ]
  %17 = phi i1 [ %14, %9 ], [ false, %6 ], [ true, %1 ]
  %18 = add nsw i64 %16, 8
  %19 = icmp slt i64 %16, 2097144
  %20 = and i1 %17, %19
  %21 = select i1 %20, i64 %18, i64 3
  ret i64 %21
}
define i64 @get_register(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 512
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 1
  %7 = icmp eq i64 %6, 0
  %8 = ashr i64 %1, 7
  %9 = and i64 %8, -2
  br i1 %7, label %10, label %19
10:
  %11 = and i64 %1, 254
  %12 = icmp eq i64 %11, 10
  br i1 %12, label %19, label %13
13:
  %14 = and i64 %1, 2
  %15 = icmp eq i64 %14, 0
  %16 = select i1 %15, i64 4, i64 254
  %17 = and i64 %16, %1
  %18 = icmp eq i64 %17, 6
  br label %19
19:
  %20 = phi i64 [ %9, %13 ], [ %9, %10 ], [ %1, %2 ]
  %21 = phi i1 [ %18, %13 ], [ false, %10 ], [ true, %2 ]
  %22 = icmp slt i64 %20, 2097144
  %23 = and i1 %21, %22
  %24 = shl i64 %20, 3
  %25 = add i64 %24, 64
  %26 = select i1 %23, i64 %25, i64 24
  %27 = add i64 %26, %5
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  ret i64 %29
}
define i64 @set_register(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  br i1 %10, label %11, label %16
11:
  %12 = add i64 %6, 8
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp sgt i64 %14, 4194303
  br i1 %15, label %16, label %18
16:
  %17 = or i64 %9, 1
  store i64 %17, ptr %8, align 8
  br label %78
18:
  %19 = icmp eq i64 %14, 0
  %20 = and i64 %1, 1
  br i1 %19, label %21, label %24
21:
  %22 = ashr i64 %1, 7
  %23 = and i64 %22, -2
  br label %56
24:
  %25 = icmp eq i64 %20, 0
  %26 = ashr i64 %1, 7
  %27 = and i64 %26, -2
  %28 = select i1 %25, i64 %27, i64 %1
  %29 = add nsw i64 %28, 8
  br i1 %25, label %30, label %39
30:
  %31 = and i64 %1, 254
  %32 = icmp eq i64 %31, 10
  br i1 %32, label %39, label %33
33:
  %34 = and i64 %1, 2
  %35 = icmp eq i64 %34, 0
  %36 = select i1 %35, i64 4, i64 254
  %37 = and i64 %36, %1
  %38 = icmp eq i64 %37, 6
  br label %39
39:
  %40 = phi i1 [ true, %24 ], [ %38, %33 ], [ false, %30 ]
  %41 = icmp slt i64 %28, 2097144
  %42 = select i1 %40, i1 %41, i1 false
  %43 = select i1 %42, i64 %29, i64 3
  %44 = shl i64 %14, 3
  %45 = add i64 %6, 16777216
  %46 = add i64 %45, %44
  %47 = inttoptr i64 %46 to ptr
  store i64 %43, ptr %47, align 8
  %48 = shl i64 %43, 3
  %49 = add i64 %48, %6
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %6, 16777224
  %53 = add i64 %52, %44
  %54 = inttoptr i64 %53 to ptr
  store i64 %51, ptr %54, align 8
  %55 = add nsw i64 %14, 2
  store i64 %55, ptr %13, align 8
  br label %56
56:
  %57 = phi i64 [ %23, %21 ], [ %27, %39 ]
  %58 = icmp eq i64 %20, 0
  %59 = select i1 %58, i64 %57, i64 %1
  br i1 %58, label %60, label %69
60:
  %61 = and i64 %1, 254
  %62 = icmp eq i64 %61, 10
  br i1 %62, label %69, label %63
63:
  %64 = and i64 %1, 2
  %65 = icmp eq i64 %64, 0
  %66 = select i1 %65, i64 4, i64 254
  %67 = and i64 %66, %1
  %68 = icmp eq i64 %67, 6
  br label %69
69:
  %70 = phi i1 [ true, %56 ], [ %68, %63 ], [ false, %60 ]
  %71 = icmp slt i64 %59, 2097144
  %72 = select i1 %70, i1 %71, i1 false
  %73 = shl i64 %59, 3
  %74 = add i64 %73, 64
  %75 = select i1 %72, i64 %74, i64 24
  %76 = add i64 %75, %6
  %77 = inttoptr i64 %76 to ptr
  store i64 %2, ptr %77, align 8
  br label %78
78:
  %79 = phi i64 [ 258, %69 ], [ 0, %16 ]
  ret i64 %79
}
define i64 @open_savepoint(i64 %0) nounwind {
  %2 = add i64 %0, 512
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = shl i64 %7, 3
  %9 = add i64 %8, %4
  %10 = add i64 %9, 16777216
  %11 = inttoptr i64 %10 to ptr
  store i64 0, ptr %11, align 8
  %12 = inttoptr i64 %4 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %9, 16777224
  %15 = inttoptr i64 %14 to ptr
  store i64 %13, ptr %15, align 8
  %16 = add nsw i64 %7, 2
  store i64 %16, ptr %6, align 8
  ret i64 %7
}
define noundef i64 @close_savepoint(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 8
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %12, 4
  %15 = icmp eq i64 %14, 0
  %16 = and i1 %13, %15
  %17 = icmp eq i64 %1, 0
  %18 = icmp ne i64 %2, 0
  %19 = select i1 %17, i1 %18, i1 false
  br i1 %19, label %20, label %28
20:
  %21 = add i64 %0, 232
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %0, 216
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = icmp sgt i64 %23, %26
  br label %28
28:
  %29 = phi i1 [ %27, %20 ], [ false, %3 ]
  %30 = or i1 %16, %29
  br i1 %30, label %31, label %34
31:
  %32 = sub i64 %1, %9
  %33 = icmp sgt i64 %32, 0
  br i1 %33, label %38, label %39
34:
  %35 = add nsw i64 %1, 2
  %36 = icmp eq i64 %9, %35
  %37 = select i1 %17, i1 true, i1 %36
  br i1 %37, label %38, label %65
38:
  store i64 %1, ptr %8, align 8
  br label %65
39:
  %40 = and i64 %32, -9223372036854775807
  %41 = icmp eq i64 %40, -9223372036854775807
  %42 = sub i64 0, %32
  %43 = lshr i64 %42, 1
  %44 = zext i1 %41 to i64
  %45 = add nuw nsw i64 %43, %44
  %46 = icmp eq i64 %45, 0
  br i1 %46, label %38, label %47
47:
  %48 = add nsw i64 %9, 2097150
  br label %49
49:
  %50 = phi i64 [ %52, %49 ], [ %45, %47 ]
  %51 = phi i64 [ %53, %49 ], [ %48, %47 ]
  %52 = add nsw i64 %50, -1
  %53 = add i64 %51, -2
  %54 = shl i64 %51, 3
  %55 = add i64 %54, %6
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add i64 %54, %7
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = shl i64 %57, 3
  %62 = add i64 %61, %6
  %63 = inttoptr i64 %62 to ptr
  store i64 %60, ptr %63, align 8
  %64 = icmp samesign ugt i64 %50, 1
  br i1 %64, label %49, label %38
65:
  ret i64 0
}
define i64 @draw_position(i64 %0, i64 %1) nounwind {
  %3 = icmp sgt i64 %1, 0
  %4 = add i64 %0, 40
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp eq i64 %6, 0
  %8 = select i1 %3, i1 %7, i1 false
  br i1 %8, label %11, label %9
9:
  %10 = or i64 %6, 1
  store i64 %10, ptr %5, align 8
  br label %32
11:
  %12 = add i64 %0, 512
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, -7046029254386353131
  store i64 %17, ptr %15, align 8
  %18 = lshr i64 %17, 32
  %19 = xor i64 %18, %17
  %20 = mul i64 %19, -2960836687051489901
  %21 = lshr i64 %20, 32
  %22 = xor i64 %21, %20
  %23 = mul i64 %22, -2960836687051489901
  %24 = lshr i64 %23, 43
  %25 = lshr i64 %23, 11
  %26 = xor i64 %24, %25
  %27 = uitofp nneg i64 %26 to double
  %28 = fmul double %27, 0x3CA0000000000000
  %29 = uitofp nneg i64 %1 to double
  %30 = fmul double %28, %29
  %31 = fptosi double %30 to i64
  br label %32
32:
  %33 = phi i64 [ 0, %9 ], [ %31, %11 ]
  ret i64 %33
}
define i64 @begin_shuffle(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %1, 1
  br i1 %6, label %15, label %7
7:
  %8 = phi i64 [ %9, %7 ], [ 0, %2 ]
  %9 = add nuw nsw i64 %8, 1
  %10 = trunc i64 %8 to i32
  %11 = shl i64 %8, 2
  %12 = add i64 %11, %5
  %13 = inttoptr i64 %12 to ptr
  store i32 %10, ptr %13, align 4
  %14 = icmp eq i64 %1, %9
  br i1 %14, label %15, label %7
15:
  %16 = shl nsw i64 %1, 2
  %17 = add nsw i64 %5, %16
  store i64 %17, ptr %4, align 8
  ret i64 %5
}
define i64 @continue_shuffle(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 0
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = select i1 %4, i1 %8, i1 false
  br i1 %9, label %12, label %10
10:
  %11 = or i64 %7, 1
  store i64 %11, ptr %6, align 8
  br label %34
12:
  %13 = add i64 %0, 512
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add nsw i64 %17, -7046029254386353131
  store i64 %18, ptr %16, align 8
  %19 = lshr i64 %18, 32
  %20 = xor i64 %19, %18
  %21 = mul i64 %20, -2960836687051489901
  %22 = lshr i64 %21, 32
  %23 = xor i64 %22, %21
  %24 = mul i64 %23, -2960836687051489901
  %25 = lshr i64 %24, 43
  %26 = lshr i64 %24, 11
  %27 = xor i64 %25, %26
  %28 = uitofp nneg i64 %27 to double
  %29 = fmul double %28, 0x3CA0000000000000
  %30 = uitofp nneg i64 %2 to double
  %31 = fmul double %29, %30
  %32 = fptosi double %31 to i64
  %33 = shl i64 %32, 2
  br label %34
34:
  %35 = phi i64 [ 0, %10 ], [ %33, %12 ]
  %36 = add i64 %35, %1
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = zext i32 %38 to i64
  %40 = shl i64 %2, 2
  %41 = add i64 %1, -4
  %42 = add i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  store i32 %44, ptr %37, align 4
  ret i64 %39
}
define i64 @count_interval(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 1
  %5 = and i64 %4, %2
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %12
7:
  %8 = add i64 %0, 40
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = or i64 %10, 1
  store i64 %11, ptr %9, align 8
  br label %20
12:
  %13 = shl i64 %2, 32
  %14 = ashr i64 %13, 33
  %15 = shl i64 %1, 32
  %16 = ashr i64 %15, 33
  %17 = sub nsw i64 %14, %16
  %18 = tail call i64 @llvm.smax.i64(i64 %17, i64 -1)
  %19 = add nsw i64 %18, 1
  br label %20
20:
  %21 = phi i64 [ %19, %12 ], [ 0, %7 ]
  ret i64 %21
}
define i64 @scale_size(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp slt i64 %3, 1
  br i1 %5, label %15, label %6
6:
  %7 = tail call i64 @llvm.umin.i64(i64 %3, i64 32)
  br label %8
8:
  %9 = phi i64 [ %13, %8 ], [ %1, %6 ]
  %10 = phi i64 [ %11, %8 ], [ %7, %6 ]
  %11 = add nsw i64 %10, -1
  %12 = mul nsw i64 %9, %2
  %13 = tail call i64 @llvm.smin.i64(i64 %12, i64 1073741823)
  %14 = icmp samesign ugt i64 %10, 1
  br i1 %14, label %8, label %15
15:
  %16 = phi i64 [ %1, %4 ], [ %13, %8 ]
  ret i64 %16
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
