; made from bc874f1164490283caa1be7f95369980877be00c9f8f9cd3796af19de85aecf6
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @may_set_register(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 1
  %4 = icmp eq i64 %3, 0
  %5 = ashr i64 %1, 7
  %6 = and i64 %5, -2
  %7 = select i1 %4, i64 %6, i64 %1
  %8 = add nsw i64 %7, 8
  br i1 %4, label %15, label %24
9:
  %10 = and i64 %1, 2
  %11 = icmp eq i64 %10, 0
  %12 = select i1 %11, i64 4, i64 254
  %13 = and i64 %12, %1
  %14 = icmp eq i64 %13, 6
  br label %18
15:
  %16 = and i64 %1, 254
  %17 = icmp eq i64 %16, 10
  br i1 %17, label %18, label %9
18:
  %19 = phi i1 [ false, %15 ], [ %14, %9 ]
  %20 = icmp slt i64 %6, 2097144
  %21 = and i1 %20, %19
  %22 = shl i64 %8, 3
  %23 = select i1 %21, i64 %22, i64 24
  br label %28
24:
  %25 = icmp sgt i64 %1, 2097143
  %26 = icmp eq i64 %8, 3
  %27 = select i1 %25, i1 true, i1 %26
  br i1 %27, label %28, label %36
28:
  %29 = phi i64 [ %23, %18 ], [ 24, %24 ]
  %30 = add i64 %0, 512
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = add i64 %32, %29
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  br label %36
36:
  %37 = phi i64 [ %35, %28 ], [ 1, %24 ]
  ret i64 %37
}
define i64 @get_register(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 512
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 1
  %7 = icmp eq i64 %6, 0
  %8 = ashr i64 %1, 7
  %9 = and i64 %8, -2
  br i1 %7, label %16, label %19
10:
  %11 = and i64 %1, 2
  %12 = icmp eq i64 %11, 0
  %13 = select i1 %12, i64 4, i64 254
  %14 = and i64 %13, %1
  %15 = icmp eq i64 %14, 6
  br label %19
16:
  %17 = and i64 %1, 254
  %18 = icmp eq i64 %17, 10
  br i1 %18, label %19, label %10
19:
  %20 = phi i64 [ %9, %10 ], [ %9, %16 ], [ %1, %2 ]
  %21 = phi i1 [ %15, %10 ], [ false, %16 ], [ true, %2 ]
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
  br label %99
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
  br i1 %25, label %36, label %39
30:
  %31 = and i64 %1, 2
  %32 = icmp eq i64 %31, 0
  %33 = select i1 %32, i64 4, i64 254
  %34 = and i64 %33, %1
  %35 = icmp eq i64 %34, 6
  br label %39
36:
  %37 = and i64 %1, 254
  %38 = icmp eq i64 %37, 10
  br i1 %38, label %39, label %30
39:
  %40 = phi i1 [ true, %24 ], [ %35, %30 ], [ false, %36 ]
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
  %60 = freeze i64 %59
  br i1 %58, label %67, label %70
61:
  %62 = and i64 %1, 2
  %63 = icmp eq i64 %62, 0
  %64 = select i1 %63, i64 4, i64 254
  %65 = and i64 %64, %1
  %66 = icmp eq i64 %65, 6
  br label %70
67:
  %68 = and i64 %1, 254
  %69 = icmp eq i64 %68, 10
  br i1 %69, label %70, label %61
70:
  %71 = phi i1 [ true, %56 ], [ %66, %61 ], [ false, %67 ]
  %72 = icmp slt i64 %60, 2097144
  %73 = and i1 %72, %71
  %74 = shl i64 %60, 3
  %75 = add i64 %74, 64
  %76 = select i1 %73, i64 %75, i64 24
  %77 = add i64 %76, %6
  %78 = inttoptr i64 %77 to ptr
  store i64 %2, ptr %78, align 8
  %79 = add nsw i64 %60, 8
  br i1 %58, label %88, label %91
80:
  %81 = and i64 %1, 2
  %82 = icmp eq i64 %81, 0
  %83 = select i1 %82, i64 4, i64 254
  %84 = and i64 %83, %1
  %85 = freeze i64 %84
  %86 = icmp eq i64 %85, 6
  %87 = and i1 %86, %72
  br i1 %87, label %92, label %93
88:
  %89 = and i64 %1, 254
  %90 = icmp eq i64 %89, 10
  br i1 %90, label %93, label %80
91:
  br i1 %72, label %92, label %93
92:
  br label %93
93:
  %94 = phi i64 [ %79, %92 ], [ 3, %91 ], [ 3, %80 ], [ 3, %88 ]
  %95 = add i64 %6, 32
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = tail call i64 @llvm.smax.i64(i64 %97, i64 %94)
  store i64 %98, ptr %96, align 8
  br label %99
99:
  %100 = phi i64 [ 258, %93 ], [ 0, %16 ]
  ret i64 %100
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
  %5 = icmp ne i64 %4, 0
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 10
  %8 = or i1 %5, %7
  br i1 %8, label %9, label %15
9:
  %10 = and i64 %2, 1
  %11 = icmp ne i64 %10, 0
  %12 = and i64 %2, 255
  %13 = icmp eq i64 %12, 10
  %14 = or i1 %11, %13
  br i1 %14, label %43, label %15
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %74
20:
  %21 = shl i64 %2, 32
  %22 = ashr i64 %21, 33
  br label %44
23:
  %24 = ashr i64 %2, 32
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %44
26:
  %27 = add i64 %0, 32
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %29, 200
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = lshr i64 %2, 8
  %34 = xor i64 %33, -1
  %35 = shl nsw i64 %34, 3
  %36 = add i64 %32, %35
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add nsw i64 %38, 40
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = sext i32 %41 to i64
  br label %44
43:
  br i1 %11, label %20, label %23
44:
  %45 = phi i64 [ %22, %20 ], [ %42, %26 ], [ %24, %23 ]
  br i1 %5, label %46, label %49
46:
  %47 = shl i64 %1, 32
  %48 = ashr i64 %47, 33
  br label %69
49:
  %50 = ashr i64 %1, 32
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %52, label %69
52:
  %53 = add i64 %0, 32
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %55, 200
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = lshr i64 %1, 8
  %60 = xor i64 %59, -1
  %61 = shl nsw i64 %60, 3
  %62 = add i64 %58, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add nsw i64 %64, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = sext i32 %67 to i64
  br label %69
69:
  %70 = phi i64 [ %48, %46 ], [ %68, %52 ], [ %50, %49 ]
  %71 = sub nsw i64 %45, %70
  %72 = tail call i64 @llvm.smax.i64(i64 %71, i64 -1)
  %73 = add nsw i64 %72, 1
  br label %74
74:
  %75 = phi i64 [ %73, %69 ], [ 0, %15 ]
  ret i64 %75
}
define i64 @draw_number(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 0
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = select i1 %4, i1 %8, i1 false
  br i1 %9, label %38, label %10
10:
  %11 = or i64 %7, 1
  store i64 %11, ptr %6, align 8
  br label %182
12:
  %13 = and i64 %1, 1
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %18, label %15
15:
  %16 = shl i64 %1, 32
  %17 = ashr i64 %16, 33
  br label %61
18:
  %19 = ashr i64 %1, 32
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %21, label %61
21:
  %22 = add i64 %0, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 200
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = lshr i64 %1, 8
  %29 = xor i64 %28, -1
  %30 = shl nsw i64 %29, 3
  %31 = add i64 %27, %30
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add nsw i64 %33, 40
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = sext i32 %36 to i64
  br label %61
38:
  %39 = add i64 %0, 512
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add nsw i64 %43, -7046029254386353131
  store i64 %44, ptr %42, align 8
  %45 = lshr i64 %44, 32
  %46 = xor i64 %45, %44
  %47 = mul i64 %46, -2960836687051489901
  %48 = lshr i64 %47, 32
  %49 = xor i64 %48, %47
  %50 = mul i64 %49, -2960836687051489901
  %51 = lshr i64 %50, 43
  %52 = lshr i64 %50, 11
  %53 = xor i64 %51, %52
  %54 = uitofp nneg i64 %53 to double
  %55 = fmul double %54, 0x3CA0000000000000
  %56 = uitofp nneg i64 %2 to double
  %57 = fmul double %55, %56
  %58 = fptosi double %57 to i64
  %59 = load i64, ptr %6, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %12, label %182
61:
  %62 = phi i64 [ %17, %15 ], [ %37, %21 ], [ %19, %18 ]
  %63 = add nsw i64 %62, %58
  %64 = add i64 %63, 1073741824
  %65 = icmp ult i64 %64, 2147483648
  br i1 %65, label %66, label %70
66:
  %67 = shl nsw i64 %63, 1
  %68 = and i64 %67, 4294967294
  %69 = or disjoint i64 %68, 1
  br label %182
70:
  %71 = add i64 %0, 48
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = trunc i64 %63 to i32
  %75 = inttoptr i64 %73 to ptr
  store i32 %74, ptr %75, align 4
  store i64 %73, ptr %72, align 8
  %76 = load i64, ptr %6, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %78, label %182
78:
  %79 = add i64 %0, 32
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %81, 200
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = load i32, ptr %75, align 4
  %86 = zext i32 %85 to i64
  %87 = xor i64 %86, -7046029258681320427
  %88 = zext i64 %87 to i128
  %89 = mul nuw i128 %88, 15485907386658061715
  %90 = lshr i128 %89, 64
  %91 = and i128 %89, 18446744073709551615
  %92 = xor i128 %90, %91
  %93 = mul nuw i128 %92, 15485907386658061715
  %94 = lshr i128 %93, 64
  %95 = xor i128 %94, %93
  %96 = trunc i128 %95 to i64
  %97 = and i64 %96, 4294967295
  %98 = lshr i64 %96, 13
  %99 = and i64 %98, 524280
  %100 = add i64 %84, 64
  %101 = add i64 %100, %99
  %102 = add i64 %84, 32
  %103 = inttoptr i64 %102 to ptr
  %104 = add i64 %84, 8
  %105 = inttoptr i64 %104 to ptr
  %106 = inttoptr i64 %84 to ptr
  %107 = add i64 %84, 16
  %108 = inttoptr i64 %107 to ptr
  %109 = add i64 %84, 24
  %110 = inttoptr i64 %109 to ptr
  br label %111
111:
  %112 = phi i64 [ %97, %78 ], [ %171, %167 ]
  %113 = phi i64 [ %101, %78 ], [ %170, %167 ]
  %114 = inttoptr i64 %113 to ptr
  %115 = load atomic i64, ptr %114 acquire, align 8
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %117, label %150
117:
  %118 = cmpxchg ptr %103, i64 0, i64 1 acq_rel acquire, align 8
  %119 = extractvalue { i64, i1 } %118, 1
  br i1 %119, label %123, label %120
120:
  %121 = cmpxchg ptr %103, i64 0, i64 1 acq_rel acquire, align 8
  %122 = extractvalue { i64, i1 } %121, 1
  br i1 %122, label %123, label %120
123:
  %124 = load i64, ptr %105, align 8
  %125 = load i64, ptr %106, align 8
  %126 = add nsw i64 %124, 48
  %127 = load i64, ptr %108, align 8
  %128 = icmp sgt i64 %126, %127
  br i1 %128, label %149, label %129
129:
  %130 = load i64, ptr %110, align 8
  %131 = icmp slt i64 %125, %130
  br i1 %131, label %132, label %149
132:
  %133 = load i64, ptr %114, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %135, label %149
135:
  %136 = trunc i64 %125 to i32
  %137 = add i64 %124, 32
  %138 = inttoptr i64 %137 to ptr
  store i32 %136, ptr %138, align 4
  %139 = add i64 %124, 36
  %140 = inttoptr i64 %139 to ptr
  store i32 1, ptr %140, align 4
  %141 = add i64 %124, 40
  %142 = load i32, ptr %75, align 4
  %143 = inttoptr i64 %141 to ptr
  store i32 %142, ptr %143, align 4
  %144 = xor i64 %125, -1
  %145 = shl i64 %144, 3
  %146 = add i64 %145, %84
  %147 = inttoptr i64 %146 to ptr
  store i64 %124, ptr %147, align 8
  store i64 %126, ptr %105, align 8
  %148 = add nsw i64 %125, 1
  store atomic i64 %148, ptr %106 release, align 8
  store atomic i64 %124, ptr %114 release, align 8
  br label %149
149:
  store atomic i64 0, ptr %103 release, align 8
  br label %150
150:
  %151 = load atomic i64, ptr %114 acquire, align 8
  %152 = icmp eq i64 %151, 0
  br i1 %152, label %179, label %153
153:
  %154 = add i64 %151, 36
  %155 = inttoptr i64 %154 to ptr
  %156 = load i32, ptr %155, align 4
  %157 = icmp eq i32 %156, 1
  br i1 %157, label %158, label %167
158:
  %159 = add nsw i64 %151, 40
  %160 = inttoptr i64 %159 to ptr
  %161 = load <8 x i32>, ptr %160, align 4
  %162 = load <8 x i32>, ptr %75, align 4
  %163 = icmp ne <8 x i32> %161, %162
  %164 = bitcast <8 x i1> %163 to i8
  %165 = and i8 %164, 1
  %166 = icmp eq i8 %165, 0
  br i1 %166, label %172, label %167
167:
  %168 = shl nuw nsw i64 %112, 3
  %169 = and i64 %168, 24
  %170 = add nsw i64 %151, %169
  %171 = lshr i64 %112, 2
  br label %111
172:
  %173 = add i64 %151, 32
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = shl nuw nsw i64 %176, 8
  %178 = or disjoint i64 %177, 10
  br label %182
179:
  %180 = load i64, ptr %6, align 8
  %181 = or i64 %180, 1
  store i64 %181, ptr %6, align 8
  br label %182
182:
  %183 = phi i64 [ 0, %38 ], [ %69, %66 ], [ 0, %70 ], [ %178, %172 ], [ 0, %179 ], [ 0, %10 ]
  ret i64 %183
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
