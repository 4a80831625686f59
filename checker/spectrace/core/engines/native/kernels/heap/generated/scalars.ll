; made from 35b95108ea7f32def29e4f09aa0ba54fc3215bc6978c71c76512546a77205196
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [4 x i64] [i64 297750249798, i64 1163219540, i64 435728179558, i64 1702195828], align 8
@1 = private constant [6 x i64] [i64 34, i64 92, i64 110, i64 116, i64 114, i64 102], align 8
@2 = private constant [6 x i64] [i64 34, i64 92, i64 10, i64 9, i64 13, i64 12], align 8
@3 = private constant [7 x i64] [i64 -5, i64 -2, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@4 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@5 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@6 = private constant [7 x i64] [i64 5, i64 2, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = shl i64 %3, 32
  %6 = xor i64 %5, -7046029254386353131
  %7 = icmp sgt i64 %3, 3
  br i1 %7, label %8, label %31
8:
  %9 = add i64 %2, 8
  br label %10
10:
  %11 = phi i64 [ %27, %10 ], [ %6, %8 ]
  %12 = phi i64 [ %28, %10 ], [ 0, %8 ]
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 4
  %17 = xor i64 %16, -6884282663029611473
  %18 = add i64 %9, %13
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 4
  %21 = xor i64 %20, %11
  %22 = zext i64 %17 to i128
  %23 = zext i64 %21 to i128
  %24 = mul nuw i128 %23, %22
  %25 = lshr i128 %24, 64
  %26 = xor i128 %25, %24
  %27 = trunc i128 %26 to i64
  %28 = add nuw nsw i64 %12, 4
  %29 = add nuw nsw i64 %12, 8
  %30 = icmp sgt i64 %29, %3
  br i1 %30, label %31, label %10
31:
  %32 = phi i64 [ %6, %4 ], [ %27, %10 ]
  %33 = phi i64 [ 0, %4 ], [ %28, %10 ]
  %34 = icmp slt i64 %33, %3
  br i1 %34, label %35, label %142
35:
  %36 = phi i64 [ %48, %35 ], [ %32, %31 ]
  %37 = phi i64 [ %49, %35 ], [ %33, %31 ]
  %38 = shl i64 %37, 2
  %39 = add i64 %38, %2
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = xor i64 %36, %42
  %44 = zext i64 %43 to i128
  %45 = mul nuw i128 %44, 15485907386658061715
  %46 = lshr i128 %45, 64
  %47 = xor i128 %46, %45
  %48 = trunc i128 %47 to i64
  %49 = add nuw nsw i64 %37, 1
  %50 = icmp eq i64 %49, %3
  br i1 %50, label %142, label %35
51:
  %52 = phi i64 [ %149, %142 ], [ %141, %137 ]
  %53 = phi i64 [ %153, %142 ], [ %140, %137 ]
  %54 = inttoptr i64 %53 to ptr
  %55 = load atomic i64, ptr %54 acquire, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %100
57:
  %58 = cmpxchg ptr %155, i64 0, i64 1 acq_rel acquire, align 8
  %59 = extractvalue { i64, i1 } %58, 1
  br i1 %59, label %63, label %60
60:
  %61 = cmpxchg ptr %155, i64 0, i64 1 acq_rel acquire, align 8
  %62 = extractvalue { i64, i1 } %61, 1
  br i1 %62, label %63, label %60
63:
  %64 = load i64, ptr %157, align 8
  %65 = load i64, ptr %158, align 8
  %66 = add nsw i64 %64, %161
  %67 = load i64, ptr %163, align 8
  %68 = icmp sgt i64 %66, %67
  br i1 %68, label %89, label %69
69:
  %70 = load i64, ptr %165, align 8
  %71 = icmp slt i64 %65, %70
  br i1 %71, label %72, label %89
72:
  %73 = load i64, ptr %54, align 8
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %75, label %89
75:
  %76 = trunc i64 %65 to i32
  %77 = add i64 %64, 32
  %78 = inttoptr i64 %77 to ptr
  store i32 %76, ptr %78, align 4
  %79 = add i64 %64, 36
  %80 = inttoptr i64 %79 to ptr
  store i32 %166, ptr %80, align 4
  br i1 %167, label %83, label %81
81:
  %82 = add i64 %64, 40
  br label %90
83:
  %84 = xor i64 %65, -1
  %85 = shl i64 %84, 3
  %86 = add i64 %85, %1
  %87 = inttoptr i64 %86 to ptr
  store i64 %64, ptr %87, align 8
  store i64 %66, ptr %157, align 8
  %88 = add nsw i64 %65, 1
  store atomic i64 %88, ptr %158 release, align 8
  store atomic i64 %64, ptr %54 release, align 8
  br label %89
89:
  store atomic i64 0, ptr %155 release, align 8
  br label %100
90:
  %91 = phi i64 [ 0, %81 ], [ %92, %90 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = shl i64 %91, 2
  %94 = add i64 %93, %2
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = add i64 %82, %93
  %98 = inttoptr i64 %97 to ptr
  store i32 %96, ptr %98, align 4
  %99 = icmp eq i64 %3, %92
  br i1 %99, label %83, label %90
100:
  %101 = load atomic i64, ptr %54 acquire, align 8
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %103, label %105
103:
  %104 = phi i64 [ %136, %132 ], [ -1, %100 ]
  store i64 %104, ptr %0, align 8
  ret void
105:
  %106 = add nsw i64 %101, 40
  %107 = add i64 %101, 36
  %108 = inttoptr i64 %107 to ptr
  %109 = load i32, ptr %108, align 4
  %110 = zext i32 %109 to i64
  %111 = icmp eq i64 %3, %110
  br i1 %111, label %112, label %137
112:
  %113 = phi i64 [ %130, %129 ], [ 0, %105 ]
  %114 = shl nsw i64 %113, 2
  %115 = add nsw i64 %106, %114
  %116 = add nsw i64 %114, %2
  %117 = inttoptr i64 %115 to ptr
  %118 = load <8 x i32>, ptr %117, align 4
  %119 = inttoptr i64 %116 to ptr
  %120 = load <8 x i32>, ptr %119, align 4
  %121 = icmp ne <8 x i32> %118, %120
  %122 = bitcast <8 x i1> %121 to i8
  %123 = icmp eq i8 %122, 0
  br i1 %123, label %129, label %124
124:
  %125 = tail call i8 @llvm.cttz.i8(i8 %122, i1 true)
  %126 = zext nneg i8 %125 to i64
  %127 = or disjoint i64 %113, %126
  %128 = icmp slt i64 %127, %3
  br i1 %128, label %137, label %132
129:
  %130 = add nuw nsw i64 %113, 8
  %131 = icmp slt i64 %130, %3
  br i1 %131, label %112, label %132
132:
  %133 = add i64 %101, 32
  %134 = inttoptr i64 %133 to ptr
  %135 = load i32, ptr %134, align 4
  %136 = zext i32 %135 to i64
  br label %103
137:
  %138 = shl nuw nsw i64 %52, 3
  %139 = and i64 %138, 24
  %140 = add nsw i64 %101, %139
  %141 = lshr i64 %52, 2
  br label %51
142:
  %143 = phi i64 [ %32, %31 ], [ %48, %35 ]
  %144 = zext i64 %143 to i128
  %145 = mul nuw i128 %144, 15485907386658061715
  %146 = lshr i128 %145, 64
  %147 = xor i128 %146, %145
  %148 = trunc i128 %147 to i64
  %149 = and i64 %148, 4294967295
  %150 = lshr i64 %148, 13
  %151 = and i64 %150, 524280
  %152 = add i64 %1, 64
  %153 = add i64 %152, %151
  %154 = add i64 %1, 32
  %155 = inttoptr i64 %154 to ptr
  %156 = add i64 %1, 8
  %157 = inttoptr i64 %156 to ptr
  %158 = inttoptr i64 %1 to ptr
  %159 = shl i64 %3, 2
  %160 = add i64 %159, 47
  %161 = and i64 %160, -8
  %162 = add i64 %1, 16
  %163 = inttoptr i64 %162 to ptr
  %164 = add i64 %1, 24
  %165 = inttoptr i64 %164 to ptr
  %166 = trunc i64 %3 to i32
  %167 = icmp slt i64 %3, 1
  br label %51
}
define i64 @rank_atom(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @calculate_any(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = and i64 %2, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 255
  %9 = icmp eq i64 %8, 10
  %10 = or i1 %7, %9
  br i1 %10, label %11, label %17
11:
  %12 = and i64 %3, 1
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %3, 255
  %15 = icmp eq i64 %14, 10
  %16 = or i1 %13, %15
  br i1 %16, label %45, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %205
22:
  %23 = shl i64 %2, 32
  %24 = ashr i64 %23, 33
  br label %153
25:
  %26 = ashr i64 %2, 32
  %27 = icmp eq i64 %26, 0
  br i1 %27, label %28, label %153
28:
  %29 = add i64 %0, 32
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = add i64 %31, 200
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = lshr i64 %2, 8
  %36 = xor i64 %35, -1
  %37 = shl nsw i64 %36, 3
  %38 = add i64 %34, %37
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add nsw i64 %40, 40
  %42 = inttoptr i64 %41 to ptr
  %43 = load i32, ptr %42, align 4
  %44 = sext i32 %43 to i64
  br label %153
45:
  br i1 %7, label %22, label %25
46:
  %47 = sub nsw i64 %154, %179
  br label %205
48:
  %49 = add nsw i64 %179, %154
  br label %104
50:
  %51 = sub nsw i64 %154, %179
  br label %104
52:
  %53 = mul nsw i64 %179, %154
  br label %104
54:
  %55 = icmp eq i64 %180, 3
  %56 = icmp sgt i64 %179, 0
  %57 = select i1 %55, i1 %56, i1 false
  br i1 %57, label %74, label %58
58:
  %59 = icmp eq i64 %180, 4
  %60 = select i1 %59, i1 %56, i1 false
  br i1 %60, label %83, label %61
61:
  switch i64 %180, label %181 [
    i64 5, label %62
    i64 6, label %64
    i64 7, label %66
    i64 8, label %68
  ]
62:
  %63 = and i64 %179, %154
  br label %104
64:
  %65 = or i64 %179, %154
  br label %104
66:
  %67 = xor i64 %179, %154
  br label %104
68:
  %69 = and i64 %154, 4294967295
  %70 = and i64 %179, 31
  %71 = lshr i64 %69, %70
  %72 = shl nuw i64 %71, 32
  %73 = ashr exact i64 %72, 32
  br label %104
74:
  %75 = trunc nsw i64 %154 to i32
  %76 = trunc nuw nsw i64 %179 to i32
  %77 = sdiv i32 %75, %76
  %78 = sext i32 %77 to i64
  %79 = srem i32 %75, %76
  %80 = ashr i32 %79, 31
  %81 = sext i32 %80 to i64
  %82 = add nsw i64 %81, %78
  br label %104
83:
  %84 = trunc nsw i64 %154 to i32
  %85 = trunc nuw nsw i64 %179 to i32
  %86 = srem i32 %84, %85
  %87 = sext i32 %86 to i64
  %88 = xor i64 %179, %87
  %89 = icmp slt i64 %88, 0
  %90 = select i1 %89, i64 %179, i64 0
  %91 = add nsw i64 %90, %87
  br label %104
92:
  %93 = icmp ne i64 %180, 9
  %94 = select i1 %93, i1 true, i1 %182
  %95 = or i64 %179, %154
  %96 = icmp eq i64 %95, 0
  %97 = select i1 %94, i1 true, i1 %96
  br i1 %97, label %109, label %98
98:
  %99 = icmp eq i64 %179, 0
  br i1 %99, label %114, label %100
100:
  %101 = and i64 %179, 1
  %102 = or disjoint i64 %101, 32
  %103 = tail call i64 @llvm.umin.i64(i64 %102, i64 %179)
  br label %193
104:
  %105 = phi i64 [ %192, %184 ], [ %73, %68 ], [ %49, %48 ], [ %51, %50 ], [ %53, %52 ], [ %82, %74 ], [ %91, %83 ], [ %63, %62 ], [ %65, %64 ], [ %67, %66 ], [ %200, %193 ]
  %106 = trunc nsw i64 %105 to i32
  %107 = add i64 %105, 2147483648
  %108 = icmp ult i64 %107, 4294967296
  br i1 %108, label %114, label %109
109:
  %110 = add i64 %0, 40
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %111, align 8
  br label %205
114:
  %115 = phi i32 [ %106, %104 ], [ 1, %98 ]
  %116 = phi i64 [ %105, %104 ], [ 1, %98 ]
  %117 = and i64 %1, 16
  %118 = icmp ne i64 %117, 0
  %119 = tail call i64 @llvm.abs.i64(i64 %116, i1 true)
  %120 = icmp samesign ugt i64 %119, 1073741823
  %121 = select i1 %118, i1 %120, i1 false
  br i1 %121, label %202, label %122
122:
  %123 = add nsw i64 %116, 1073741824
  %124 = icmp ult i64 %123, 2147483648
  br i1 %124, label %125, label %129
125:
  %126 = shl nsw i64 %116, 1
  %127 = and i64 %126, 4294967294
  %128 = or disjoint i64 %127, 1
  br label %205
129:
  %130 = add i64 %0, 48
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = inttoptr i64 %132 to ptr
  store i32 %115, ptr %133, align 4
  store i64 %132, ptr %131, align 8
  %134 = add i64 %0, 40
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %138, label %205
138:
  %139 = add i64 %0, 32
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = add i64 %141, 200
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @7(ptr %5, i64 %144, i64 %132, i64 1)
  %145 = load i64, ptr %5, align 8
  %146 = icmp sgt i64 %145, -1
  br i1 %146, label %147, label %150
147:
  %148 = shl i64 %145, 8
  %149 = or disjoint i64 %148, 10
  br label %205
150:
  %151 = load i64, ptr %135, align 8
  %152 = or i64 %151, 1
  store i64 %152, ptr %135, align 8
  br label %205
153:
  %154 = phi i64 [ %24, %22 ], [ %44, %28 ], [ %26, %25 ]
  br i1 %13, label %155, label %158
155:
  %156 = shl i64 %3, 32
  %157 = ashr i64 %156, 33
  br label %178
158:
  %159 = ashr i64 %3, 32
  %160 = icmp eq i64 %159, 0
  br i1 %160, label %161, label %178
161:
  %162 = add i64 %0, 32
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = add i64 %164, 200
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = lshr i64 %3, 8
  %169 = xor i64 %168, -1
  %170 = shl nsw i64 %169, 3
  %171 = add i64 %167, %170
  %172 = inttoptr i64 %171 to ptr
  %173 = load i64, ptr %172, align 8
  %174 = add nsw i64 %173, 40
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = sext i32 %176 to i64
  br label %178
178:
  %179 = phi i64 [ %157, %155 ], [ %177, %161 ], [ %159, %158 ]
  %180 = and i64 %1, -17
  switch i64 %180, label %54 [
    i64 10, label %46
    i64 0, label %48
    i64 1, label %50
    i64 2, label %52
  ]
181:
  %182 = icmp slt i64 %179, 0
  %183 = select i1 %55, i1 %182, i1 false
  br i1 %183, label %184, label %92
184:
  %185 = sdiv i64 %154, %179
  %186 = srem i64 %154, %179
  %187 = xor i64 %186, %179
  %188 = icmp slt i64 %187, 0
  %189 = icmp ne i64 %186, 0
  %190 = and i1 %189, %188
  %191 = sext i1 %190 to i64
  %192 = add nsw i64 %185, %191
  br label %104
193:
  %194 = phi i64 [ %200, %193 ], [ 1, %100 ]
  %195 = phi i64 [ %196, %193 ], [ %103, %100 ]
  %196 = add nsw i64 %195, -1
  %197 = tail call i64 @llvm.abs.i64(i64 %194, i1 false)
  %198 = icmp slt i64 %197, 2147483649
  %199 = select i1 %198, i64 %154, i64 1
  %200 = mul nsw i64 %199, %194
  %201 = icmp samesign ugt i64 %195, 1
  br i1 %201, label %193, label %104
202:
  %203 = shl nsw i64 %116, 32
  %204 = or disjoint i64 %203, 10
  br label %205
205:
  %206 = phi i64 [ %47, %46 ], [ %204, %202 ], [ 0, %109 ], [ 0, %17 ], [ %128, %125 ], [ 0, %129 ], [ %149, %147 ], [ 0, %150 ]
  ret i64 %206
}
define internal fastcc i32 @8(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  store ptr null, ptr %9, align 8
  %10 = alloca ptr, align 8
  %11 = alloca ptr, align 8
  store ptr null, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %2, 128
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp sgt i64 %16, %13
  br i1 %17, label %26, label %18
18:
  %19 = add i64 %2, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %2, 120
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp sgt i64 %21, %24
  br i1 %25, label %26, label %31
26:
  %27 = add i64 %2, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = or i64 %29, 1
  store i64 %30, ptr %28, align 8
  store ptr null, ptr %0, align 8
  br label %311
31:
  %32 = and i64 %3, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %3, 255
  %35 = icmp eq i64 %34, 10
  %36 = or i1 %33, %35
  br i1 %36, label %60, label %61
37:
  %38 = shl i64 %3, 32
  %39 = ashr i64 %38, 33
  br label %313
40:
  %41 = ashr i64 %3, 32
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %43, label %313
43:
  %44 = add i64 %2, 32
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = add i64 %46, 200
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = lshr i64 %3, 8
  %51 = xor i64 %50, -1
  %52 = shl nsw i64 %51, 3
  %53 = add i64 %49, %52
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add nsw i64 %55, 40
  %57 = inttoptr i64 %56 to ptr
  %58 = load i32, ptr %57, align 4
  %59 = sext i32 %58 to i64
  br label %313
60:
  br i1 %33, label %37, label %40
61:
  %62 = and i64 %3, 2
  %63 = icmp eq i64 %62, 0
  %64 = select i1 %63, i64 4, i64 254
  %65 = and i64 %64, %3
  %66 = icmp eq i64 %65, 2
  br i1 %66, label %67, label %74
67:
  %68 = icmp eq i64 %3, 258
  %69 = zext i1 %68 to i64
  %70 = shl nuw nsw i64 %4, 4
  %71 = getelementptr inbounds nuw i8, ptr @0, i64 %70
  %72 = getelementptr inbounds nuw i64, ptr %71, i64 %69
  %73 = load i64, ptr %72, align 8
  br label %348
74:
  br i1 %63, label %99, label %75
75:
  %76 = icmp eq i64 %34, 6
  %77 = zext i1 %76 to i64
  %78 = or i64 %4, %77
  %79 = mul nuw nsw i64 %78, 34
  %80 = add i64 %2, 32
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %82, 208
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = ashr i64 %3, 8
  %87 = xor i64 %86, -1
  %88 = shl nsw i64 %87, 3
  %89 = add i64 %85, %88
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %91, 36
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = zext i32 %94 to i64
  %96 = add nsw i64 %91, 40
  %97 = call fastcc i32 @9(ptr %6, i64 %2, i64 %96, i64 %95, i64 %79)
  %98 = icmp eq i32 %97, 0
  br i1 %98, label %359, label %358
99:
  %100 = icmp eq i64 %4, 0
  %101 = and i64 %3, 4
  %102 = icmp eq i64 %101, 0
  br i1 %100, label %115, label %103
103:
  br i1 %102, label %114, label %104
104:
  %105 = add i64 %2, 32
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = shl nsw i64 %3, 1
  %109 = add nsw i64 %107, %108
  %110 = inttoptr i64 %109 to ptr
  %111 = load i32, ptr %110, align 4
  %112 = and i32 %111, 1
  %113 = icmp eq i32 %112, 0
  br i1 %113, label %360, label %114
114:
  br label %360
115:
  br i1 %102, label %360, label %116
116:
  %117 = add i64 %2, 32
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = shl nsw i64 %3, 1
  %121 = add nsw i64 %119, %120
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = and i32 %123, 1
  %125 = icmp eq i32 %124, 0
  br i1 %125, label %126, label %360
126:
  %127 = lshr exact i32 %123, 1
  %128 = zext nneg i32 %127 to i64
  %129 = add i64 %121, 4
  %130 = inttoptr i64 %129 to ptr
  %131 = add i64 %119, 8
  %132 = add i64 %119, 208
  %133 = inttoptr i64 %132 to ptr
  br label %134
134:
  %135 = phi i64 [ 0, %126 ], [ %190, %175 ]
  %136 = icmp eq i64 %135, %128
  br i1 %136, label %360, label %189
137:
  %138 = load i64, ptr %133, align 8
  %139 = lshr i64 %199, 5
  %140 = xor i64 %139, -8
  %141 = add i64 %138, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = add nsw i64 %143, 40
  %145 = add i64 %143, 36
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = icmp eq i32 %147, 0
  br i1 %149, label %360, label %150
150:
  %151 = phi i1 [ true, %167 ], [ false, %137 ]
  %152 = phi i64 [ %172, %167 ], [ 0, %137 ]
  %153 = phi i64 [ %180, %167 ], [ 0, %137 ]
  br label %177
154:
  %155 = icmp ugt i32 %184, 47
  br i1 %155, label %156, label %360
156:
  %157 = icmp ult i32 %184, 58
  %158 = icmp eq i32 %184, 95
  %159 = or i1 %157, %158
  br i1 %159, label %160, label %360
160:
  %161 = icmp samesign ult i64 %179, 3
  %162 = shl nsw i64 %179, 3
  %163 = shl nuw nsw i64 %185, %162
  %164 = select i1 %161, i64 %163, i64 0
  %165 = or i64 %164, %178
  %166 = icmp eq i64 %180, %148
  br i1 %166, label %174, label %177
167:
  %168 = icmp samesign ult i64 %179, 3
  %169 = shl nsw i64 %179, 3
  %170 = shl nuw nsw i64 %185, %169
  %171 = select i1 %168, i64 %170, i64 0
  %172 = or i64 %171, %178
  %173 = icmp eq i64 %180, %148
  br i1 %173, label %175, label %150
174:
  br i1 %151, label %175, label %360
175:
  %176 = phi i64 [ %165, %174 ], [ %172, %167 ]
  switch i64 %176, label %134 [
    i64 6243927, label %360
    i64 6243923, label %360
  ]
177:
  %178 = phi i64 [ %165, %160 ], [ %152, %150 ]
  %179 = phi i64 [ %180, %160 ], [ %153, %150 ]
  %180 = add nuw nsw i64 %179, 1
  %181 = shl i64 %179, 2
  %182 = add i64 %144, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = zext i32 %184 to i64
  %186 = or i64 %185, 32
  %187 = add nsw i64 %186, -97
  %188 = icmp ult i64 %187, 26
  br i1 %188, label %167, label %154
189:
  %190 = add nuw nsw i64 %135, 1
  %191 = shl i64 %135, 2
  %192 = load i32, ptr %130, align 4
  %193 = zext i32 %192 to i64
  %194 = shl nuw nsw i64 %193, 1
  %195 = add i64 %131, %191
  %196 = add i64 %195, %194
  %197 = inttoptr i64 %196 to ptr
  %198 = load i32, ptr %197, align 4
  %199 = zext i32 %198 to i64
  %200 = and i64 %199, 255
  %201 = icmp eq i64 %200, 6
  br i1 %201, label %137, label %360
202:
  %203 = phi i64 [ 0, %376 ], [ %391, %417 ]
  %204 = icmp eq i64 %203, %385
  br i1 %204, label %300, label %390
205:
  %206 = icmp eq i64 %203, 0
  br i1 %206, label %394, label %207
207:
  %208 = load i64, ptr %20, align 8
  br label %209
209:
  %210 = phi i64 [ %215, %209 ], [ %208, %207 ]
  %211 = phi i64 [ %216, %209 ], [ %364, %207 ]
  %212 = trunc nuw nsw i64 %211 to i32
  %213 = and i32 %212, 255
  %214 = inttoptr i64 %210 to ptr
  store i32 %213, ptr %214, align 4
  %215 = add nsw i64 %210, 4
  store i64 %215, ptr %20, align 8
  %216 = lshr i64 %211, 8
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %394, label %209
218:
  %219 = add i64 %395, 208
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = lshr i64 %410, 8
  %223 = xor i64 %222, -1
  %224 = shl nsw i64 %223, 3
  %225 = add i64 %221, %224
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = add i64 %227, 36
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = freeze i32 %230
  %232 = zext i32 %231 to i64
  %233 = add nsw i64 %227, 40
  %234 = icmp ult i32 %231, 16777217
  br i1 %234, label %238, label %235
235:
  %236 = load i64, ptr %387, align 8
  %237 = or i64 %236, 1
  store i64 %237, ptr %387, align 8
  br label %254
238:
  %239 = icmp eq i32 %231, 0
  br i1 %239, label %254, label %240
240:
  %241 = phi i64 [ %249, %240 ], [ %411, %238 ]
  %242 = phi i64 [ %243, %240 ], [ 0, %238 ]
  %243 = add nuw nsw i64 %242, 1
  %244 = shl i64 %242, 2
  %245 = add i64 %233, %244
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = inttoptr i64 %241 to ptr
  store i32 %247, ptr %248, align 4
  %249 = add nsw i64 %241, 4
  store i64 %249, ptr %20, align 8
  %250 = icmp eq i64 %243, %232
  br i1 %250, label %254, label %240
251:
  %252 = call fastcc i32 @8(ptr %8, ptr %9, i64 %2, i64 %410, i64 0)
  %253 = icmp eq i32 %252, 0
  br i1 %253, label %254, label %412
254:
  br i1 %100, label %289, label %255
255:
  %256 = and i64 %410, 255
  %257 = icmp eq i64 %256, 6
  %258 = inttoptr i64 %405 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = and i32 %259, 255
  %261 = icmp eq i32 %260, 6
  %262 = xor i1 %257, %261
  br i1 %262, label %263, label %266
263:
  %264 = load i64, ptr %387, align 8
  %265 = or i64 %264, 1
  store i64 %265, ptr %387, align 8
  br label %289
266:
  br i1 %257, label %289, label %267
267:
  %268 = load i64, ptr %20, align 8
  %269 = sub nsw i64 %268, %411
  %270 = ashr i64 %269, 2
  %271 = call fastcc i32 @9(ptr %7, i64 %2, i64 %411, i64 %270, i64 34)
  %272 = icmp eq i32 %271, 0
  br i1 %272, label %273, label %414
273:
  %274 = load i64, ptr %20, align 8
  %275 = sub nsw i64 %274, %268
  %276 = ashr i64 %275, 2
  store i64 %411, ptr %20, align 8
  %277 = icmp slt i64 %276, 1
  br i1 %277, label %289, label %278
278:
  %279 = phi i64 [ %287, %278 ], [ %411, %273 ]
  %280 = phi i64 [ %281, %278 ], [ 0, %273 ]
  %281 = add nuw nsw i64 %280, 1
  %282 = shl i64 %280, 2
  %283 = add i64 %282, %268
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = inttoptr i64 %279 to ptr
  store i32 %285, ptr %286, align 4
  %287 = add nsw i64 %279, 4
  store i64 %287, ptr %20, align 8
  %288 = icmp eq i64 %276, %281
  br i1 %288, label %289, label %278
289:
  %290 = load i64, ptr %20, align 8
  br label %291
291:
  %292 = phi i64 [ %290, %289 ], [ %297, %291 ]
  %293 = phi i64 [ %363, %289 ], [ %298, %291 ]
  %294 = trunc i64 %293 to i32
  %295 = and i32 %294, 255
  %296 = inttoptr i64 %292 to ptr
  store i32 %295, ptr %296, align 4
  %297 = add nsw i64 %292, 4
  store i64 %297, ptr %20, align 8
  %298 = lshr i64 %293, 8
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %415, label %291
300:
  %301 = load i64, ptr %20, align 8
  br label %302
302:
  %303 = phi i64 [ %301, %300 ], [ %308, %302 ]
  %304 = phi i64 [ %361, %300 ], [ %309, %302 ]
  %305 = trunc nuw nsw i64 %304 to i32
  %306 = and i32 %305, 255
  %307 = inttoptr i64 %303 to ptr
  store i32 %306, ptr %307, align 4
  %308 = add nsw i64 %303, 4
  store i64 %308, ptr %20, align 8
  %309 = lshr i64 %304, 8
  %310 = icmp eq i64 %309, 0
  br i1 %310, label %429, label %302
311:
  %312 = phi i32 [ 0, %26 ], [ 1, %427 ], [ 1, %358 ], [ 0, %429 ], [ 0, %347 ], [ 1, %412 ], [ 0, %359 ], [ 1, %414 ], [ 0, %357 ]
  ret i32 %312
313:
  %314 = phi i64 [ %39, %37 ], [ %59, %43 ], [ %41, %40 ]
  %315 = icmp slt i64 %314, 0
  br i1 %315, label %316, label %319
316:
  %317 = inttoptr i64 %21 to ptr
  store i32 45, ptr %317, align 4
  %318 = add nsw i64 %21, 4
  br label %319
319:
  %320 = phi i64 [ %318, %316 ], [ %21, %313 ]
  %321 = tail call i64 @llvm.abs.i64(i64 %314, i1 true)
  %322 = icmp samesign ugt i64 %321, 9
  br i1 %322, label %323, label %328
323:
  %324 = phi i64 [ %325, %323 ], [ 1, %319 ]
  %325 = mul nuw nsw i64 %324, 10
  %326 = mul nuw nsw i64 %324, 100
  %327 = icmp samesign ugt i64 %326, %321
  br i1 %327, label %328, label %323
328:
  %329 = phi i64 [ 1, %319 ], [ %325, %323 ]
  br label %330
330:
  %331 = phi i64 [ %344, %337 ], [ %320, %328 ]
  %332 = phi i64 [ %345, %337 ], [ %329, %328 ]
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %334, label %337
334:
  %335 = inttoptr i64 %331 to ptr
  store i32 48, ptr %335, align 4
  %336 = add nsw i64 %331, 4
  store i64 %336, ptr %20, align 8
  br label %347
337:
  %338 = udiv i64 %321, %332
  %339 = freeze i64 %338
  %340 = urem i64 %339, 10
  %341 = trunc nuw nsw i64 %340 to i32
  %342 = or disjoint i32 %341, 48
  %343 = inttoptr i64 %331 to ptr
  store i32 %342, ptr %343, align 4
  %344 = add nsw i64 %331, 4
  store i64 %344, ptr %20, align 8
  %345 = udiv i64 %332, 10
  %346 = icmp samesign ult i64 %332, 10
  br i1 %346, label %347, label %330
347:
  store ptr null, ptr %0, align 8
  br label %311
348:
  %349 = phi i64 [ %354, %348 ], [ %21, %67 ]
  %350 = phi i64 [ %355, %348 ], [ %73, %67 ]
  %351 = trunc i64 %350 to i32
  %352 = and i32 %351, 255
  %353 = inttoptr i64 %349 to ptr
  store i32 %352, ptr %353, align 4
  %354 = add nsw i64 %349, 4
  store i64 %354, ptr %20, align 8
  %355 = lshr i64 %350, 8
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %357, label %348
357:
  store ptr null, ptr %0, align 8
  br label %311
358:
  store ptr null, ptr %1, align 8
  br label %311
359:
  store ptr null, ptr %0, align 8
  br label %311
360:
  %361 = phi i64 [ 15934, %116 ], [ 125, %115 ], [ 125, %104 ], [ 41, %156 ], [ 93, %114 ], [ 41, %154 ], [ 41, %175 ], [ 41, %174 ], [ 93, %134 ], [ 41, %175 ], [ 41, %189 ], [ 41, %137 ]
  %362 = phi i1 [ true, %116 ], [ true, %115 ], [ false, %104 ], [ false, %156 ], [ true, %114 ], [ false, %154 ], [ false, %137 ], [ false, %134 ], [ false, %189 ], [ false, %174 ], [ false, %175 ], [ false, %175 ]
  %363 = phi i64 [ 0, %116 ], [ 0, %115 ], [ 58, %104 ], [ 540949024, %156 ], [ 0, %114 ], [ 540949024, %154 ], [ 540949024, %175 ], [ 540949024, %174 ], [ 138482121760, %134 ], [ 540949024, %175 ], [ 540949024, %189 ], [ 540949024, %137 ]
  %364 = phi i64 [ 8236, %116 ], [ 8236, %115 ], [ 44, %104 ], [ 541081632, %156 ], [ 44, %114 ], [ 541081632, %154 ], [ 541081632, %175 ], [ 541081632, %174 ], [ 8236, %134 ], [ 541081632, %175 ], [ 541081632, %189 ], [ 541081632, %137 ]
  %365 = phi i1 [ false, %116 ], [ false, %115 ], [ false, %104 ], [ false, %156 ], [ true, %114 ], [ false, %154 ], [ %136, %137 ], [ %136, %134 ], [ %136, %189 ], [ %136, %174 ], [ %136, %175 ], [ %136, %175 ]
  %366 = phi i64 [ 15420, %116 ], [ 123, %115 ], [ 123, %104 ], [ 40, %156 ], [ 91, %114 ], [ 40, %154 ], [ 40, %175 ], [ 40, %174 ], [ 91, %134 ], [ 40, %175 ], [ 40, %189 ], [ 40, %137 ]
  br label %367
367:
  %368 = phi i64 [ %21, %360 ], [ %373, %367 ]
  %369 = phi i64 [ %366, %360 ], [ %374, %367 ]
  %370 = trunc nuw nsw i64 %369 to i32
  %371 = and i32 %370, 255
  %372 = inttoptr i64 %368 to ptr
  store i32 %371, ptr %372, align 4
  %373 = add nsw i64 %368, 4
  store i64 %373, ptr %20, align 8
  %374 = lshr i64 %369, 8
  %375 = icmp eq i64 %374, 0
  br i1 %375, label %376, label %367
376:
  %377 = add i64 %2, 32
  %378 = inttoptr i64 %377 to ptr
  %379 = shl nsw i64 %3, 1
  %380 = load i64, ptr %378, align 8
  %381 = add nsw i64 %380, %379
  %382 = inttoptr i64 %381 to ptr
  %383 = load i32, ptr %382, align 4
  %384 = lshr i32 %383, 1
  %385 = zext nneg i32 %384 to i64
  %386 = add i64 %2, 40
  %387 = inttoptr i64 %386 to ptr
  %388 = or disjoint i64 %379, 4
  %389 = add i64 %379, 8
  br label %202
390:
  %391 = add nuw nsw i64 %203, 1
  %392 = load i64, ptr %387, align 8
  %393 = icmp eq i64 %392, 0
  br i1 %393, label %205, label %300
394:
  %395 = load i64, ptr %378, align 8
  br i1 %362, label %396, label %398
396:
  %397 = shl i64 %203, 2
  br label %417
398:
  %399 = add i64 %388, %395
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = zext i32 %401 to i64
  %403 = shl nuw nsw i64 %402, 1
  %404 = add i64 %395, 8
  %405 = add i64 %404, %403
  %406 = shl i64 %203, 2
  %407 = add i64 %405, %406
  %408 = inttoptr i64 %407 to ptr
  %409 = load i32, ptr %408, align 4
  %410 = zext i32 %409 to i64
  %411 = load i64, ptr %20, align 8
  br i1 %365, label %218, label %251
412:
  %413 = load ptr, ptr %9, align 8
  store ptr %413, ptr %1, align 8
  br label %311
414:
  store ptr null, ptr %1, align 8
  br label %311
415:
  %416 = load i64, ptr %378, align 8
  br label %417
417:
  %418 = phi i64 [ %397, %396 ], [ %406, %415 ]
  %419 = phi i64 [ %395, %396 ], [ %416, %415 ]
  %420 = add i64 %389, %418
  %421 = add i64 %420, %419
  %422 = inttoptr i64 %421 to ptr
  %423 = load i32, ptr %422, align 4
  %424 = zext i32 %423 to i64
  %425 = call fastcc i32 @8(ptr %10, ptr %11, i64 %2, i64 %424, i64 %4)
  %426 = icmp eq i32 %425, 0
  br i1 %426, label %202, label %427
427:
  %428 = load ptr, ptr %11, align 8
  store ptr %428, ptr %1, align 8
  br label %311
429:
  store ptr null, ptr %0, align 8
  br label %311
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc i32 @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = freeze i64 %3
  %7 = icmp eq i64 %4, 0
  br i1 %7, label %50, label %8
8:
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = trunc nuw nsw i64 %4 to i32
  %13 = inttoptr i64 %11 to ptr
  store i32 %12, ptr %13, align 4
  %14 = add nsw i64 %11, 4
  store i64 %14, ptr %10, align 8
  br label %50
15:
  %16 = add i64 %1, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %42
20:
  %21 = icmp slt i64 %6, 1
  br i1 %21, label %42, label %22
22:
  %23 = add i64 %1, 48
  %24 = inttoptr i64 %23 to ptr
  br label %54
25:
  %26 = load i64, ptr %24, align 8
  %27 = inttoptr i64 %26 to ptr
  store i32 92, ptr %27, align 4
  %28 = add nsw i64 %26, 4
  store i64 %28, ptr %24, align 8
  %29 = getelementptr inbounds nuw i64, ptr @1, i64 %66
  %30 = load i64, ptr %29, align 8
  br label %31
31:
  %32 = phi i64 [ %64, %70 ], [ %30, %25 ]
  %33 = icmp sgt i64 %65, 1
  br i1 %33, label %63, label %34
34:
  %35 = trunc nuw i64 %32 to i32
  br label %36
36:
  %37 = phi i32 [ %60, %54 ], [ %35, %34 ]
  %38 = load i64, ptr %24, align 8
  %39 = inttoptr i64 %38 to ptr
  store i32 %37, ptr %39, align 4
  %40 = add nsw i64 %38, 4
  store i64 %40, ptr %24, align 8
  %41 = icmp eq i64 %56, %6
  br i1 %41, label %42, label %54
42:
  br i1 %7, label %74, label %43
43:
  %44 = add i64 %1, 48
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = trunc nuw nsw i64 %4 to i32
  %48 = inttoptr i64 %46 to ptr
  store i32 %47, ptr %48, align 4
  %49 = add nsw i64 %46, 4
  store i64 %49, ptr %45, align 8
  br label %74
50:
  %51 = icmp slt i64 %6, 16777217
  br i1 %51, label %20, label %15
52:
  %53 = phi i32 [ 0, %74 ], [ 1, %63 ]
  ret i32 %53
54:
  %55 = phi i64 [ 0, %22 ], [ %56, %36 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  br i1 %7, label %36, label %61
61:
  %62 = zext i32 %60 to i64
  br label %63
63:
  %64 = phi i64 [ %32, %31 ], [ %62, %61 ]
  %65 = phi i64 [ %67, %31 ], [ 6, %61 ]
  %66 = phi i64 [ %68, %31 ], [ 0, %61 ]
  %67 = add nsw i64 %65, -1
  %68 = add nuw nsw i64 %66, 1
  %69 = icmp samesign ult i64 %66, 6
  br i1 %69, label %70, label %52
70:
  %71 = getelementptr inbounds nuw i64, ptr @2, i64 %66
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %64, %72
  br i1 %73, label %25, label %31
74:
  store ptr null, ptr %0, align 8
  br label %52
}
define i64 @to_string(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %11, label %41
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 192
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %19, label %20
19:
  store i64 1, ptr %16, align 8
  br label %20
20:
  %21 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %41
26:
  %27 = sub nsw i64 %21, %8
  %28 = ashr i64 %27, 2
  %29 = load i64, ptr %13, align 8
  %30 = add i64 %29, 208
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %32, i64 %8, i64 %28)
  %33 = load i64, ptr %3, align 8
  %34 = icmp sgt i64 %33, -1
  br i1 %34, label %35, label %38
35:
  %36 = shl i64 %33, 8
  %37 = or disjoint i64 %36, 6
  br label %41
38:
  %39 = load i64, ptr %23, align 8
  %40 = or i64 %39, 1
  store i64 %40, ptr %23, align 8
  br label %41
41:
  %42 = phi i64 [ undef, %2 ], [ 0, %20 ], [ %37, %35 ], [ 0, %38 ]
  ret i64 %42
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = and i64 %2, 3
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %10, label %15
10:
  %11 = add i64 %1, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %17, label %15
15:
  %16 = phi i64 [ 0, %65 ], [ %2, %10 ], [ %2, %3 ], [ %38, %17 ], [ %599, %598 ], [ %599, %660 ]
  store i64 %16, ptr %0, align 8
  ret void
17:
  %18 = shl i64 %2, 32
  %19 = or i64 %18, %2
  %20 = add nsw i64 %1, 35652096
  %21 = xor i64 %19, -7046029254386353131
  %22 = zext i64 %21 to i128
  %23 = mul nuw i128 %22, 15485907386658061769
  %24 = lshr i128 %23, 64
  %25 = xor i128 %24, %23
  %26 = trunc i128 %25 to i64
  %27 = and i64 %26, 262128
  %28 = add nsw i64 %20, %27
  %29 = add i64 %28, 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = inttoptr i64 %28 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = and i64 %31, 4294967295
  %35 = icmp ne i64 %33, %19
  %36 = icmp ne i64 %34, 90
  %37 = or i1 %35, %36
  %38 = lshr i64 %31, 32
  %39 = add i64 %1, 48
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %1, 32
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = shl nsw i64 %2, 1
  %46 = add nsw i64 %44, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i32, ptr %47, align 4
  %49 = lshr i32 %48, 1
  %50 = zext nneg i32 %49 to i64
  %51 = icmp eq i64 %38, 0
  %52 = or i1 %51, %37
  br i1 %52, label %53, label %15
53:
  %54 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %55 = ptrtoint ptr %54 to i64
  %56 = add i64 %1, 128
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = icmp sgt i64 %58, %55
  br i1 %59, label %65, label %60
60:
  %61 = add i64 %1, 120
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp sgt i64 %41, %63
  br i1 %64, label %65, label %66
65:
  store i64 1, ptr %12, align 8
  br label %15
66:
  %67 = add i64 %46, 4
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  %71 = and i64 %2, 4
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %602, label %73
73:
  store i64 0, ptr %4, align 8
  call fastcc void @10(ptr %4, i64 %1, i64 %70)
  %74 = load i64, ptr %4, align 8
  br label %602
75:
  %76 = icmp sgt i64 %651, 0
  %77 = select i1 %608, i1 %76, i1 false
  br i1 %77, label %78, label %591
78:
  %79 = phi i64 [ %80, %585 ], [ %651, %75 ]
  %80 = add nsw i64 %79, -1
  %81 = shl i64 %80, 2
  %82 = add i64 %81, %41
  %83 = inttoptr i64 %82 to ptr
  br label %84
84:
  %85 = phi ptr [ %83, %78 ], [ %577, %573 ]
  %86 = phi i64 [ %657, %78 ], [ %581, %573 ]
  %87 = load i32, ptr %85, align 4
  %88 = zext i32 %87 to i64
  %89 = and i64 %88, 1
  %90 = icmp ne i64 %89, 0
  %91 = and i64 %88, 255
  %92 = icmp eq i64 %91, 10
  %93 = or i1 %90, %92
  %94 = and i64 %88, 2
  %95 = icmp eq i64 %94, 0
  %96 = select i1 %95, i64 4, i64 255
  %97 = and i64 %96, %88
  %98 = trunc nuw i64 %97 to i8
  %99 = select i1 %93, i8 1, i8 %98
  switch i8 %99, label %518 [
    i8 1, label %520
    i8 6, label %515
    i8 2, label %516
    i8 4, label %517
    i8 0, label %519
  ]
100:
  %101 = icmp ult i8 %535, 7
  br i1 %101, label %544, label %548
102:
  br i1 %521, label %103, label %418
103:
  %104 = icmp eq i64 %86, %88
  br i1 %104, label %585, label %105
105:
  %106 = phi i64 [ %417, %413 ], [ %88, %103 ]
  %107 = phi i64 [ %416, %413 ], [ %86, %103 ]
  %108 = and i64 %106, 1
  %109 = and i64 %108, %107
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %117, label %111
111:
  %112 = shl nuw i64 %106, 32
  %113 = ashr i64 %112, 33
  %114 = shl i64 %107, 32
  %115 = ashr i64 %114, 33
  %116 = sub nsw i64 %113, %115
  br label %582
117:
  %118 = icmp ne i64 %108, 0
  %119 = and i64 %106, 255
  %120 = icmp eq i64 %119, 10
  %121 = or i1 %118, %120
  %122 = and i64 %106, 2
  %123 = icmp eq i64 %122, 0
  %124 = select i1 %123, i64 4, i64 255
  %125 = and i64 %124, %106
  %126 = select i1 %121, i64 1, i64 %125
  %127 = and i64 %107, 1
  %128 = icmp ne i64 %127, 0
  %129 = and i64 %107, 255
  %130 = icmp eq i64 %129, 10
  %131 = or i1 %128, %130
  %132 = and i64 %107, 2
  %133 = icmp eq i64 %132, 0
  %134 = select i1 %133, i64 4, i64 255
  %135 = and i64 %134, %107
  %136 = select i1 %131, i64 1, i64 %135
  %137 = icmp ne i64 %126, %136
  %138 = icmp eq i64 %126, 1
  %139 = or i1 %138, %137
  br i1 %139, label %140, label %175
140:
  %141 = icmp eq i64 %126, %136
  %142 = icmp eq i64 %126, 14
  %143 = or i1 %142, %141
  %144 = icmp eq i64 %136, 14
  %145 = or i1 %144, %143
  br i1 %145, label %149, label %146
146:
  %147 = load i64, ptr %12, align 8
  %148 = or i64 %147, 1
  store i64 %148, ptr %12, align 8
  br label %149
149:
  br i1 %138, label %329, label %150
150:
  %151 = icmp samesign ult i64 %126, 7
  br i1 %151, label %326, label %329
152:
  br i1 %138, label %343, label %153
153:
  %154 = icmp samesign ult i64 %126, 7
  br i1 %154, label %340, label %343
155:
  br i1 %138, label %174, label %175
156:
  %157 = shl nuw i64 %106, 32
  %158 = ashr i64 %157, 33
  br label %353
159:
  %160 = load i64, ptr %43, align 8
  %161 = add i64 %160, 200
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = lshr i64 %106, 8
  %165 = xor i64 %164, -1
  %166 = shl nsw i64 %165, 3
  %167 = add i64 %163, %166
  %168 = inttoptr i64 %167 to ptr
  %169 = load i64, ptr %168, align 8
  %170 = add nsw i64 %169, 40
  %171 = inttoptr i64 %170 to ptr
  %172 = load i32, ptr %171, align 4
  %173 = sext i32 %172 to i64
  br label %353
174:
  br i1 %118, label %156, label %159
175:
  br i1 %123, label %178, label %176
176:
  %177 = sub nsw i64 %106, %107
  br label %582
178:
  %179 = icmp eq i64 %126, 4
  %180 = load i64, ptr %43, align 8
  %181 = shl nuw nsw i64 %106, 1
  br i1 %179, label %184, label %182
182:
  %183 = shl nsw i64 %107, 1
  br label %298
184:
  %185 = add i64 %180, 4
  %186 = add i64 %185, %181
  %187 = inttoptr i64 %186 to ptr
  %188 = load i32, ptr %187, align 4
  %189 = shl nsw i64 %107, 1
  %190 = add i64 %185, %189
  %191 = inttoptr i64 %190 to ptr
  %192 = load i32, ptr %191, align 4
  %193 = icmp eq i32 %188, %192
  br i1 %193, label %298, label %194
194:
  %195 = add nsw i64 %180, %181
  %196 = add i64 %195, 4
  %197 = inttoptr i64 %196 to ptr
  %198 = load i32, ptr %197, align 4
  %199 = zext i32 %198 to i64
  %200 = shl nuw nsw i64 %199, 1
  %201 = add nsw i64 %200, %180
  %202 = add i64 %201, 4
  %203 = inttoptr i64 %202 to ptr
  %204 = load i32, ptr %203, align 4
  %205 = add nsw i64 %180, %189
  %206 = add i64 %205, 4
  %207 = inttoptr i64 %206 to ptr
  %208 = load i32, ptr %207, align 4
  %209 = zext i32 %208 to i64
  %210 = shl nuw nsw i64 %209, 1
  %211 = add nsw i64 %210, %180
  %212 = add i64 %211, 4
  %213 = inttoptr i64 %212 to ptr
  %214 = load i32, ptr %213, align 4
  %215 = icmp eq i32 %214, 6
  %216 = icmp eq i32 %204, 6
  %217 = and i1 %216, %215
  br i1 %217, label %298, label %218
218:
  %219 = inttoptr i64 %211 to ptr
  %220 = load i32, ptr %219, align 4
  %221 = icmp ult i32 %220, 2
  br i1 %221, label %256, label %222
222:
  %223 = and i64 %106, 5
  %224 = icmp eq i64 %223, 4
  br i1 %224, label %225, label %239
225:
  %226 = inttoptr i64 %195 to ptr
  %227 = load i32, ptr %226, align 4
  %228 = and i32 %227, 1
  %229 = icmp eq i32 %228, 0
  br i1 %229, label %239, label %230
230:
  %231 = xor i32 %227, %220
  %232 = icmp ult i32 %231, 2
  br i1 %232, label %233, label %256
233:
  %234 = add nsw i64 %211, 8
  %235 = inttoptr i64 %234 to ptr
  %236 = load i32, ptr %235, align 4
  %237 = and i32 %236, 1
  %238 = icmp eq i32 %237, 0
  br i1 %238, label %294, label %256
239:
  %240 = add nsw i64 %201, 8
  %241 = inttoptr i64 %240 to ptr
  %242 = load i32, ptr %241, align 4
  %243 = zext i32 %242 to i64
  %244 = and i32 %242, 1
  %245 = icmp ne i32 %244, 0
  %246 = and i64 %243, 255
  %247 = icmp eq i64 %246, 10
  %248 = or i1 %245, %247
  br i1 %248, label %256, label %249
249:
  %250 = and i32 %242, 2
  %251 = icmp eq i32 %250, 0
  %252 = select i1 %251, i64 4, i64 254
  %253 = and i64 %252, %243
  %254 = icmp ne i64 %253, 6
  %255 = or i1 %215, %254
  br i1 %255, label %256, label %294
256:
  %257 = inttoptr i64 %201 to ptr
  %258 = load i32, ptr %257, align 4
  %259 = icmp ult i32 %258, 2
  br i1 %259, label %298, label %260
260:
  %261 = and i64 %107, 7
  %262 = icmp eq i64 %261, 4
  br i1 %262, label %263, label %277
263:
  %264 = inttoptr i64 %205 to ptr
  %265 = load i32, ptr %264, align 4
  %266 = and i32 %265, 1
  %267 = icmp eq i32 %266, 0
  br i1 %267, label %277, label %268
268:
  %269 = xor i32 %265, %258
  %270 = icmp ult i32 %269, 2
  br i1 %270, label %271, label %298
271:
  %272 = add nsw i64 %201, 8
  %273 = inttoptr i64 %272 to ptr
  %274 = load i32, ptr %273, align 4
  %275 = and i32 %274, 1
  %276 = icmp eq i32 %275, 0
  br i1 %276, label %294, label %298
277:
  %278 = add nsw i64 %211, 8
  %279 = inttoptr i64 %278 to ptr
  %280 = load i32, ptr %279, align 4
  %281 = zext i32 %280 to i64
  %282 = and i32 %280, 1
  %283 = icmp ne i32 %282, 0
  %284 = and i64 %281, 255
  %285 = icmp eq i64 %284, 10
  %286 = or i1 %283, %285
  br i1 %286, label %298, label %287
287:
  %288 = and i32 %280, 2
  %289 = icmp eq i32 %288, 0
  %290 = select i1 %289, i64 4, i64 254
  %291 = and i64 %290, %281
  %292 = icmp ne i64 %291, 6
  %293 = or i1 %216, %292
  br i1 %293, label %298, label %294
294:
  %295 = load i64, ptr %12, align 8
  %296 = or i64 %295, 1
  store i64 %296, ptr %12, align 8
  %297 = load i64, ptr %43, align 8
  br label %298
298:
  %299 = phi i64 [ %183, %182 ], [ %189, %277 ], [ %189, %287 ], [ %189, %256 ], [ %189, %268 ], [ %189, %194 ], [ %189, %294 ], [ %189, %271 ], [ %189, %184 ]
  %300 = phi i64 [ %180, %182 ], [ %180, %277 ], [ %180, %287 ], [ %180, %256 ], [ %180, %268 ], [ %180, %194 ], [ %297, %294 ], [ %180, %271 ], [ %180, %184 ]
  %301 = phi i1 [ false, %182 ], [ true, %277 ], [ true, %287 ], [ true, %256 ], [ true, %268 ], [ true, %194 ], [ true, %294 ], [ true, %271 ], [ false, %184 ]
  %302 = add nsw i64 %300, %181
  %303 = inttoptr i64 %302 to ptr
  %304 = load i32, ptr %303, align 4
  %305 = lshr i32 %304, 1
  %306 = zext nneg i32 %305 to i64
  %307 = add nsw i64 %300, %299
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = lshr i32 %309, 1
  %311 = icmp eq i32 %305, %310
  br i1 %311, label %312, label %379
312:
  br i1 %301, label %313, label %321
313:
  %314 = add i64 %302, 4
  %315 = inttoptr i64 %314 to ptr
  %316 = load i32, ptr %315, align 4
  %317 = add i64 %307, 4
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = icmp eq i32 %316, %319
  br i1 %320, label %585, label %413
321:
  %322 = add nsw i64 %302, 8
  %323 = add nsw i64 %307, 8
  br label %382
324:
  %325 = sub nsw i64 %106, %107
  br label %582
326:
  %327 = getelementptr inbounds nuw i64, ptr @4, i64 %126
  %328 = load i64, ptr %327, align 8
  br label %329
329:
  %330 = phi i64 [ %328, %326 ], [ 2, %149 ], [ 0, %150 ]
  %331 = icmp eq i64 %136, 1
  br i1 %331, label %337, label %332
332:
  %333 = icmp samesign ult i64 %136, 7
  br i1 %333, label %334, label %337
334:
  %335 = getelementptr inbounds nuw i64, ptr @4, i64 %136
  %336 = load i64, ptr %335, align 8
  br label %337
337:
  %338 = phi i64 [ %336, %334 ], [ 2, %329 ], [ 0, %332 ]
  %339 = icmp eq i64 %330, %338
  br i1 %339, label %155, label %152
340:
  %341 = getelementptr inbounds nuw i64, ptr @4, i64 %126
  %342 = load i64, ptr %341, align 8
  br label %343
343:
  %344 = phi i64 [ %342, %340 ], [ 2, %152 ], [ 0, %153 ]
  br i1 %331, label %350, label %345
345:
  %346 = icmp samesign ult i64 %136, 7
  br i1 %346, label %347, label %350
347:
  %348 = getelementptr inbounds nuw i64, ptr @5, i64 %136
  %349 = load i64, ptr %348, align 8
  br label %350
350:
  %351 = phi i64 [ %349, %347 ], [ -2, %343 ], [ 0, %345 ]
  %352 = add nsw i64 %351, %344
  br label %582
353:
  %354 = phi i64 [ %158, %156 ], [ %173, %159 ]
  br i1 %128, label %355, label %358
355:
  %356 = shl i64 %107, 32
  %357 = ashr i64 %356, 33
  br label %376
358:
  %359 = ashr i64 %107, 32
  %360 = icmp eq i64 %359, 0
  br i1 %360, label %361, label %376
361:
  %362 = load i64, ptr %43, align 8
  %363 = add i64 %362, 200
  %364 = inttoptr i64 %363 to ptr
  %365 = load i64, ptr %364, align 8
  %366 = lshr i64 %107, 8
  %367 = xor i64 %366, -1
  %368 = shl nsw i64 %367, 3
  %369 = add i64 %365, %368
  %370 = inttoptr i64 %369 to ptr
  %371 = load i64, ptr %370, align 8
  %372 = add nsw i64 %371, 40
  %373 = inttoptr i64 %372 to ptr
  %374 = load i32, ptr %373, align 4
  %375 = sext i32 %374 to i64
  br label %376
376:
  %377 = phi i64 [ %357, %355 ], [ %375, %361 ], [ %359, %358 ]
  %378 = sub nsw i64 %354, %377
  br label %582
379:
  %380 = zext nneg i32 %310 to i64
  %381 = sub nsw i64 %306, %380
  br label %582
382:
  %383 = phi i64 [ 0, %321 ], [ %399, %398 ]
  %384 = shl nsw i64 %383, 2
  %385 = add nsw i64 %384, %322
  %386 = add nsw i64 %384, %323
  %387 = inttoptr i64 %385 to ptr
  %388 = load <8 x i32>, ptr %387, align 4
  %389 = inttoptr i64 %386 to ptr
  %390 = load <8 x i32>, ptr %389, align 4
  %391 = icmp ne <8 x i32> %388, %390
  %392 = bitcast <8 x i1> %391 to i8
  %393 = icmp eq i8 %392, 0
  br i1 %393, label %398, label %394
394:
  %395 = tail call i8 @llvm.cttz.i8(i8 %392, i1 true)
  %396 = zext nneg i8 %395 to i64
  %397 = or disjoint i64 %383, %396
  br label %401
398:
  %399 = add nuw nsw i64 %383, 8
  %400 = icmp samesign ult i64 %399, %306
  br i1 %400, label %382, label %401
401:
  %402 = phi i64 [ %397, %394 ], [ %399, %398 ]
  %403 = icmp slt i64 %402, %306
  br i1 %403, label %404, label %324
404:
  %405 = shl i64 %402, 2
  %406 = add i64 %405, %322
  %407 = inttoptr i64 %406 to ptr
  %408 = load i32, ptr %407, align 4
  %409 = add i64 %405, %323
  %410 = inttoptr i64 %409 to ptr
  %411 = load i32, ptr %410, align 4
  %412 = icmp eq i32 %408, %411
  br i1 %412, label %585, label %413
413:
  %414 = phi i32 [ %408, %404 ], [ %316, %313 ]
  %415 = phi i32 [ %411, %404 ], [ %319, %313 ]
  %416 = zext i32 %415 to i64
  %417 = zext i32 %414 to i64
  br label %105
418:
  %419 = load i64, ptr %43, align 8
  br i1 %522, label %420, label %482
420:
  %421 = add i64 %419, 208
  %422 = inttoptr i64 %421 to ptr
  %423 = load i64, ptr %422, align 8
  %424 = lshr i64 %88, 8
  %425 = xor i64 %424, -1
  %426 = shl nsw i64 %425, 3
  %427 = add i64 %423, %426
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = add nsw i64 %429, 40
  %431 = add i64 %429, 36
  %432 = inttoptr i64 %431 to ptr
  %433 = load i32, ptr %432, align 4
  %434 = zext i32 %433 to i64
  %435 = ashr i64 %86, 8
  %436 = xor i64 %435, -1
  %437 = shl nsw i64 %436, 3
  %438 = add i64 %423, %437
  %439 = inttoptr i64 %438 to ptr
  %440 = load i64, ptr %439, align 8
  %441 = add nsw i64 %440, 40
  %442 = add i64 %440, 36
  %443 = inttoptr i64 %442 to ptr
  %444 = load i32, ptr %443, align 4
  %445 = zext i32 %444 to i64
  %446 = tail call i64 @llvm.umin.i64(i64 %445, i64 %434)
  br label %460
447:
  %448 = sub nsw i64 %434, %445
  br label %582
449:
  %450 = shl i64 %480, 2
  %451 = add i64 %450, %430
  %452 = inttoptr i64 %451 to ptr
  %453 = load i32, ptr %452, align 4
  %454 = zext i32 %453 to i64
  %455 = add i64 %450, %441
  %456 = inttoptr i64 %455 to ptr
  %457 = load i32, ptr %456, align 4
  %458 = zext i32 %457 to i64
  %459 = sub nsw i64 %454, %458
  br label %582
460:
  %461 = phi i64 [ 0, %420 ], [ %477, %476 ]
  %462 = shl nsw i64 %461, 2
  %463 = add nsw i64 %462, %430
  %464 = add nsw i64 %462, %441
  %465 = inttoptr i64 %463 to ptr
  %466 = load <8 x i32>, ptr %465, align 4
  %467 = inttoptr i64 %464 to ptr
  %468 = load <8 x i32>, ptr %467, align 4
  %469 = icmp ne <8 x i32> %466, %468
  %470 = bitcast <8 x i1> %469 to i8
  %471 = icmp eq i8 %470, 0
  br i1 %471, label %476, label %472
472:
  %473 = tail call i8 @llvm.cttz.i8(i8 %470, i1 true)
  %474 = zext nneg i8 %473 to i64
  %475 = or disjoint i64 %461, %474
  br label %479
476:
  %477 = add nuw nsw i64 %461, 8
  %478 = icmp samesign ult i64 %477, %446
  br i1 %478, label %460, label %479
479:
  %480 = phi i64 [ %475, %472 ], [ %477, %476 ]
  %481 = icmp slt i64 %480, %446
  br i1 %481, label %449, label %447
482:
  %483 = shl nuw nsw i64 %88, 1
  %484 = add nsw i64 %419, %483
  %485 = inttoptr i64 %484 to ptr
  %486 = load i32, ptr %485, align 4
  %487 = lshr i32 %486, 1
  %488 = zext nneg i32 %487 to i64
  %489 = shl nsw i64 %86, 1
  %490 = add nsw i64 %419, %489
  %491 = inttoptr i64 %490 to ptr
  %492 = load i32, ptr %491, align 4
  %493 = lshr i32 %492, 1
  %494 = icmp eq i32 %487, %493
  br i1 %494, label %495, label %551
495:
  br i1 %523, label %496, label %509
496:
  %497 = add i64 %484, 4
  %498 = inttoptr i64 %497 to ptr
  %499 = load i32, ptr %498, align 4
  %500 = add i64 %490, 4
  %501 = inttoptr i64 %500 to ptr
  %502 = load i32, ptr %501, align 4
  %503 = icmp eq i32 %499, %502
  br i1 %503, label %509, label %504
504:
  %505 = zext i32 %499 to i64
  %506 = zext i32 %502 to i64
  %507 = shl nuw nsw i64 %505, 1
  %508 = shl nuw nsw i64 %506, 1
  br label %509
509:
  %510 = phi i64 [ %508, %504 ], [ %489, %496 ], [ %489, %495 ]
  %511 = phi i64 [ %507, %504 ], [ %483, %496 ], [ %483, %495 ]
  %512 = add i64 %419, 8
  %513 = add i64 %511, %512
  %514 = add i64 %510, %512
  br label %554
515:
  br label %520
516:
  br label %520
517:
  br label %520
518:
  br label %520
519:
  br label %520
520:
  %521 = phi i1 [ true, %84 ], [ false, %515 ], [ true, %516 ], [ false, %517 ], [ false, %518 ], [ false, %519 ]
  %522 = phi i1 [ true, %84 ], [ true, %515 ], [ true, %516 ], [ false, %517 ], [ true, %518 ], [ false, %519 ]
  %523 = phi i1 [ false, %84 ], [ false, %515 ], [ false, %516 ], [ true, %517 ], [ false, %518 ], [ false, %519 ]
  %524 = phi i64 [ 2, %84 ], [ 3, %515 ], [ 1, %516 ], [ 4, %517 ], [ 0, %518 ], [ 5, %519 ]
  %525 = and i64 %86, 1
  %526 = icmp ne i64 %525, 0
  %527 = and i64 %86, 255
  %528 = icmp eq i64 %527, 10
  %529 = or i1 %526, %528
  %530 = and i64 %86, 2
  %531 = icmp eq i64 %530, 0
  %532 = select i1 %531, i64 4, i64 255
  %533 = and i64 %532, %86
  %534 = trunc nuw i64 %533 to i8
  %535 = select i1 %529, i8 1, i8 %534
  %536 = icmp ult i8 %535, 7
  br i1 %536, label %537, label %541
537:
  %538 = zext nneg i8 %535 to i64
  %539 = getelementptr inbounds nuw i64, ptr @6, i64 %538
  %540 = load i64, ptr %539, align 8
  br label %541
541:
  %542 = phi i64 [ %540, %537 ], [ 0, %520 ]
  %543 = icmp eq i64 %524, %542
  br i1 %543, label %102, label %100
544:
  %545 = zext nneg i8 %535 to i64
  %546 = getelementptr inbounds nuw i64, ptr @3, i64 %545
  %547 = load i64, ptr %546, align 8
  br label %548
548:
  %549 = phi i64 [ %547, %544 ], [ 0, %100 ]
  %550 = add nsw i64 %549, %524
  br label %582
551:
  %552 = zext nneg i32 %493 to i64
  %553 = sub nsw i64 %488, %552
  br label %582
554:
  %555 = phi i64 [ 0, %509 ], [ %571, %570 ]
  %556 = shl nsw i64 %555, 2
  %557 = add nsw i64 %556, %513
  %558 = add nsw i64 %556, %514
  %559 = inttoptr i64 %557 to ptr
  %560 = load <8 x i32>, ptr %559, align 4
  %561 = inttoptr i64 %558 to ptr
  %562 = load <8 x i32>, ptr %561, align 4
  %563 = icmp ne <8 x i32> %560, %562
  %564 = bitcast <8 x i1> %563 to i8
  %565 = icmp eq i8 %564, 0
  br i1 %565, label %570, label %566
566:
  %567 = tail call i8 @llvm.cttz.i8(i8 %564, i1 true)
  %568 = zext nneg i8 %567 to i64
  %569 = or disjoint i64 %555, %568
  br label %573
570:
  %571 = add nuw nsw i64 %555, 8
  %572 = icmp samesign ult i64 %571, %488
  br i1 %572, label %554, label %573
573:
  %574 = phi i64 [ %569, %566 ], [ %571, %570 ]
  %575 = shl i64 %574, 2
  %576 = add i64 %575, %513
  %577 = inttoptr i64 %576 to ptr
  %578 = add i64 %575, %514
  %579 = inttoptr i64 %578 to ptr
  %580 = load i32, ptr %579, align 4
  %581 = zext i32 %580 to i64
  br label %84
582:
  %583 = phi i64 [ %553, %551 ], [ %550, %548 ], [ %459, %449 ], [ %448, %447 ], [ %381, %379 ], [ %378, %376 ], [ %352, %350 ], [ %116, %111 ], [ %177, %176 ], [ %325, %324 ]
  %584 = icmp slt i64 %583, 0
  br i1 %584, label %591, label %585
585:
  %586 = load i32, ptr %83, align 4
  %587 = shl i64 %79, 2
  %588 = add i64 %587, %41
  %589 = inttoptr i64 %588 to ptr
  store i32 %586, ptr %589, align 4
  %590 = icmp sgt i64 %79, 1
  br i1 %590, label %78, label %591
591:
  %592 = phi i64 [ %651, %75 ], [ %79, %582 ], [ 0, %585 ]
  %593 = trunc i64 %657 to i32
  %594 = shl i64 %592, 2
  %595 = add i64 %594, %41
  %596 = inttoptr i64 %595 to ptr
  store i32 %593, ptr %596, align 4
  %597 = icmp eq i64 %618, %50
  br i1 %597, label %598, label %616
598:
  store i64 0, ptr %7, align 8
  call fastcc void @11(ptr %7, i64 %1, i64 %41, i64 %603)
  %599 = load i64, ptr %7, align 8
  %600 = load i64, ptr %12, align 8
  %601 = icmp eq i64 %600, 0
  br i1 %601, label %660, label %15
602:
  %603 = phi i64 [ %74, %73 ], [ 0, %66 ]
  %604 = shl nuw nsw i64 %50, 2
  %605 = add nsw i64 %604, %41
  store i64 %605, ptr %40, align 8
  %606 = icmp eq i32 %49, 0
  br i1 %606, label %598, label %607
607:
  %608 = icmp eq i64 %603, 0
  %609 = icmp eq i64 %603, %70
  %610 = select i1 %608, i1 true, i1 %609
  %611 = shl nuw nsw i64 %70, 1
  %612 = add nuw nsw i64 %611, 8
  %613 = shl nsw i64 %603, 1
  %614 = add i64 %613, 8
  %615 = add i64 %45, 8
  br label %616
616:
  %617 = phi i64 [ 0, %607 ], [ %618, %591 ]
  %618 = add nuw nsw i64 %617, 1
  %619 = load i64, ptr %43, align 8
  %620 = shl i64 %617, 2
  br i1 %610, label %649, label %621
621:
  %622 = add nuw nsw i64 %612, %620
  %623 = add i64 %622, %619
  %624 = inttoptr i64 %623 to ptr
  %625 = load i32, ptr %624, align 4
  %626 = zext i32 %625 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @10(ptr %5, i64 %1, i64 %626)
  %627 = load i64, ptr %5, align 8
  %628 = load i64, ptr %43, align 8
  %629 = add i64 %614, %628
  %630 = trunc i64 %627 to i32
  %631 = insertelement <8 x i32> poison, i32 %630, i64 0
  %632 = shufflevector <8 x i32> %631, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %633
633:
  %634 = phi i64 [ 0, %621 ], [ %647, %646 ]
  %635 = shl nsw i64 %634, 2
  %636 = add nsw i64 %629, %635
  %637 = inttoptr i64 %636 to ptr
  %638 = load <8 x i32>, ptr %637, align 4
  %639 = icmp eq <8 x i32> %638, %632
  %640 = bitcast <8 x i1> %639 to i8
  %641 = icmp eq i8 %640, 0
  br i1 %641, label %646, label %642
642:
  %643 = tail call i8 @llvm.cttz.i8(i8 %640, i1 true)
  %644 = zext nneg i8 %643 to i64
  %645 = or disjoint i64 %634, %644
  br label %649
646:
  %647 = add nuw nsw i64 %634, 8
  %648 = icmp samesign ult i64 %647, %50
  br i1 %648, label %633, label %649
649:
  %650 = phi i64 [ %619, %616 ], [ %628, %642 ], [ %628, %646 ]
  %651 = phi i64 [ %617, %616 ], [ %645, %642 ], [ %647, %646 ]
  %652 = add i64 %615, %620
  %653 = add i64 %652, %650
  %654 = inttoptr i64 %653 to ptr
  %655 = load i32, ptr %654, align 4
  %656 = zext i32 %655 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %1, i64 %656)
  %657 = load i64, ptr %6, align 8
  %658 = load i64, ptr %12, align 8
  %659 = icmp eq i64 %658, 0
  br i1 %659, label %75, label %598
660:
  store i64 %19, ptr %32, align 8
  %661 = shl i64 %599, 32
  %662 = or disjoint i64 %661, 90
  store i64 %662, ptr %30, align 8
  br label %15
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %309
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %289
22:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %23 = add i64 %1, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %285
27:
  %28 = load i64, ptr %8, align 8
  %29 = and i64 %13, -4
  %30 = add nsw i64 %29, 7
  %31 = and i64 %30, -8
  %32 = add nsw i64 %31, 8
  %33 = add i64 %28, 416
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %195, label %37
37:
  %38 = add i64 %28, 96
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl nuw nsw i64 %340, 7
  %42 = or disjoint i64 %41, 8
  %43 = add i64 %42, %40
  %44 = add i64 %28, 104
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = inttoptr i64 %46 to ptr
  %48 = tail call i64 %47(i64 %43)
  %49 = add i64 %28, 120
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %341
  %53 = inttoptr i64 %52 to ptr
  %54 = load atomic i64, ptr %53 acquire, align 8
  %55 = add i64 %28, 80
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add nsw i64 %54, -8
  %59 = shl i64 %348, %58
  %60 = add nsw i64 %59, %57
  %61 = shl nsw i64 -1, %58
  %62 = xor i64 %61, -1
  %63 = and i64 %336, %62
  %64 = shl nuw nsw i64 %63, 3
  %65 = add i64 %64, %60
  %66 = inttoptr i64 %65 to ptr
  %67 = load atomic i64, ptr %66 acquire, align 8
  %68 = icmp eq i64 %67, 0
  br i1 %68, label %69, label %228
69:
  %70 = load i64, ptr %8, align 8
  %71 = icmp slt i64 %14, 1
  br i1 %71, label %72, label %169
72:
  %73 = phi i64 [ %3, %69 ], [ %181, %169 ]
  %74 = add i64 %1, 360
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = icmp eq i64 %3, 0
  %78 = select i1 %77, i64 0, i64 8
  %79 = and i64 %76, 8
  %80 = xor i64 %79, %78
  %81 = add nsw i64 %80, %76
  %82 = add nsw i64 %81, %32
  %83 = add i64 %1, 368
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp sgt i64 %82, %85
  br i1 %86, label %95, label %87
87:
  %88 = add i64 %1, 376
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %70, 128
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp eq i64 %90, %93
  br label %95
95:
  %96 = phi i1 [ %94, %87 ], [ false, %72 ]
  %97 = icmp sgt i64 %31, 1023
  br i1 %97, label %102, label %98
98:
  %99 = shl nsw i64 %73, 1
  %100 = icmp sgt i64 %99, %81
  %101 = select i1 %96, i1 %100, i1 false
  br i1 %101, label %102, label %131
102:
  %103 = add nsw i64 %31, 16
  %104 = add i64 %70, 512
  %105 = inttoptr i64 %104 to ptr
  %106 = load atomic i64, ptr %105 acquire, align 8
  %107 = add nsw i64 %106, %103
  %108 = add i64 %70, 88
  %109 = inttoptr i64 %108 to ptr
  %110 = load atomic i64, ptr %109 acquire, align 8
  %111 = shl i64 8, %110
  %112 = add nsw i64 %107, %111
  %113 = add i64 %70, 136
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = icmp sgt i64 %112, %115
  br i1 %116, label %188, label %117
117:
  %118 = atomicrmw add ptr %105, i64 %103 acq_rel, align 8
  %119 = freeze i64 %118
  %120 = add nsw i64 %119, %103
  %121 = load atomic i64, ptr %109 acquire, align 8
  %122 = shl i64 8, %121
  %123 = add nsw i64 %120, %122
  %124 = load i64, ptr %114, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %188, label %126
126:
  %127 = icmp eq i64 %119, 0
  %128 = and i64 %119, 8
  %129 = xor i64 %128, %78
  %130 = add nsw i64 %129, %119
  br i1 %127, label %188, label %183
131:
  br i1 %96, label %166, label %132
132:
  %133 = add i64 %70, 512
  %134 = inttoptr i64 %133 to ptr
  %135 = load atomic i64, ptr %134 acquire, align 8
  %136 = add nsw i64 %135, 4096
  %137 = add i64 %70, 88
  %138 = inttoptr i64 %137 to ptr
  %139 = load atomic i64, ptr %138 acquire, align 8
  %140 = shl i64 8, %139
  %141 = add nsw i64 %136, %140
  %142 = add i64 %70, 136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = icmp sgt i64 %141, %144
  br i1 %145, label %188, label %146
146:
  %147 = atomicrmw add ptr %134, i64 4096 acq_rel, align 8
  %148 = add nsw i64 %147, 4096
  %149 = load atomic i64, ptr %138 acquire, align 8
  %150 = shl i64 8, %149
  %151 = add nsw i64 %150, %148
  %152 = load i64, ptr %143, align 8
  %153 = icmp sgt i64 %151, %152
  %154 = icmp eq i64 %147, 0
  %155 = or i1 %154, %153
  br i1 %155, label %188, label %156
156:
  %157 = and i64 %147, 8
  %158 = xor i64 %157, %78
  %159 = add nsw i64 %158, %147
  store i64 %148, ptr %84, align 8
  %160 = add i64 %70, 128
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = add i64 %1, 376
  %164 = inttoptr i64 %163 to ptr
  store i64 %162, ptr %164, align 8
  %165 = add nsw i64 %159, %32
  br label %166
166:
  %167 = phi i64 [ %165, %156 ], [ %82, %131 ]
  %168 = phi i64 [ %159, %156 ], [ %81, %131 ]
  store i64 %167, ptr %75, align 8
  br label %183
169:
  %170 = phi i64 [ %181, %169 ], [ %3, %69 ]
  %171 = phi i64 [ %172, %169 ], [ 0, %69 ]
  %172 = add nuw nsw i64 %171, 1
  %173 = shl i64 %171, 2
  %174 = add i64 %173, %2
  %175 = inttoptr i64 %174 to ptr
  %176 = load i32, ptr %175, align 4
  %177 = zext i32 %176 to i64
  %178 = and i64 %177, 3
  %179 = icmp eq i64 %178, 0
  %180 = select i1 %179, i64 %177, i64 0
  %181 = tail call i64 @llvm.smax.i64(i64 %180, i64 %170)
  %182 = icmp eq i64 %14, %172
  br i1 %182, label %72, label %169
183:
  %184 = phi i64 [ %130, %126 ], [ %168, %166 ]
  %185 = icmp eq i64 %184, 0
  br i1 %185, label %188, label %186
186:
  store i64 0, ptr %5, align 8
  call fastcc void @12(ptr %5, i64 %28, i64 %184, i64 %2, i64 %14, i64 %3, i64 %336)
  %187 = load i64, ptr %5, align 8
  br label %188
188:
  %189 = phi i64 [ %187, %186 ], [ 0, %183 ], [ 0, %117 ], [ %234, %283 ], [ 0, %146 ], [ 0, %126 ], [ 0, %102 ], [ 0, %132 ]
  %190 = add i64 %28, 112
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = inttoptr i64 %192 to ptr
  %194 = tail call i64 %193(i64 %43)
  br label %216
195:
  %196 = add i64 %28, 512
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp eq i64 %3, 0
  %200 = select i1 %199, i64 0, i64 8
  %201 = and i64 %198, 8
  %202 = xor i64 %201, %200
  %203 = add nsw i64 %202, %198
  %204 = add nsw i64 %203, %32
  %205 = add i64 %28, 88
  %206 = inttoptr i64 %205 to ptr
  %207 = load atomic i64, ptr %206 acquire, align 8
  %208 = shl i64 8, %207
  %209 = add nsw i64 %204, %208
  %210 = add i64 %28, 136
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = icmp sgt i64 %209, %212
  br i1 %213, label %219, label %214
214:
  store i64 0, ptr %6, align 8
  call fastcc void @12(ptr %6, i64 %28, i64 %203, i64 %2, i64 %14, i64 %3, i64 %336)
  %215 = load i64, ptr %6, align 8
  store atomic i64 %204, ptr %197 release, align 8
  br label %216
216:
  %217 = phi i64 [ %189, %188 ], [ %215, %214 ]
  %218 = icmp eq i64 %217, 0
  br i1 %218, label %219, label %285
219:
  %220 = add i64 %28, 144
  %221 = inttoptr i64 %220 to ptr
  store i64 1, ptr %221, align 8
  %222 = add i64 %28, 64
  %223 = inttoptr i64 %222 to ptr
  store i64 1, ptr %223, align 8
  %224 = add i64 %28, 72
  %225 = inttoptr i64 %224 to ptr
  %226 = load i64, ptr %225, align 8
  %227 = inttoptr i64 %226 to ptr
  store i64 1, ptr %227, align 8
  store i64 2, ptr %24, align 8
  br label %285
228:
  %229 = phi i64 [ %248, %242 ], [ %67, %37 ]
  %230 = phi i64 [ %244, %242 ], [ %63, %37 ]
  %231 = lshr i64 %229, 32
  %232 = icmp eq i64 %231, %336
  br i1 %232, label %233, label %242
233:
  %234 = and i64 %229, 4294967295
  %235 = shl nuw nsw i64 %234, 1
  %236 = add nsw i64 %235, %28
  %237 = inttoptr i64 %236 to ptr
  %238 = load i32, ptr %237, align 4
  %239 = lshr i32 %238, 1
  %240 = zext nneg i32 %239 to i64
  %241 = icmp eq i64 %14, %240
  br i1 %241, label %250, label %242
242:
  %243 = add nuw nsw i64 %230, 1
  %244 = and i64 %243, %62
  %245 = shl i64 %244, 3
  %246 = add i64 %245, %60
  %247 = inttoptr i64 %246 to ptr
  %248 = load atomic i64, ptr %247 acquire, align 8
  %249 = icmp eq i64 %248, 0
  br i1 %249, label %69, label %228
250:
  %251 = and i64 %229, 7
  %252 = icmp eq i64 %251, 4
  br i1 %252, label %253, label %258
253:
  %254 = add i64 %236, 4
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  br label %258
258:
  %259 = phi i64 [ %257, %253 ], [ 0, %250 ]
  %260 = icmp eq i64 %259, %3
  br i1 %260, label %261, label %242
261:
  %262 = add nsw i64 %236, 8
  br label %263
263:
  %264 = phi i64 [ 0, %261 ], [ %281, %280 ]
  %265 = shl nsw i64 %264, 2
  %266 = add nsw i64 %262, %265
  %267 = add nsw i64 %265, %2
  %268 = inttoptr i64 %266 to ptr
  %269 = load <8 x i32>, ptr %268, align 4
  %270 = inttoptr i64 %267 to ptr
  %271 = load <8 x i32>, ptr %270, align 4
  %272 = icmp ne <8 x i32> %269, %271
  %273 = bitcast <8 x i1> %272 to i8
  %274 = icmp eq i8 %273, 0
  br i1 %274, label %280, label %275
275:
  %276 = tail call i8 @llvm.cttz.i8(i8 %273, i1 true)
  %277 = zext nneg i8 %276 to i64
  %278 = or disjoint i64 %264, %277
  %279 = icmp slt i64 %278, %14
  br i1 %279, label %242, label %283
280:
  %281 = add nuw nsw i64 %264, 8
  %282 = icmp slt i64 %281, %14
  br i1 %282, label %263, label %283
283:
  %284 = icmp eq i64 %234, 0
  br i1 %284, label %69, label %188
285:
  %286 = phi i64 [ 0, %22 ], [ 0, %219 ], [ %217, %216 ]
  br label %287
287:
  %288 = phi i64 [ %366, %415 ], [ %286, %285 ]
  store i64 %288, ptr %0, align 8
  ret void
289:
  %290 = phi i64 [ %306, %289 ], [ %17, %19 ]
  %291 = phi i64 [ %307, %289 ], [ 0, %19 ]
  %292 = shl i64 %291, 2
  %293 = add i64 %292, %2
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 4
  %296 = xor i64 %295, -6884282663029611473
  %297 = add i64 %20, %292
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, %290
  %301 = zext i64 %296 to i128
  %302 = zext i64 %300 to i128
  %303 = mul nuw i128 %302, %301
  %304 = lshr i128 %303, 64
  %305 = xor i128 %304, %303
  %306 = trunc i128 %305 to i64
  %307 = add nuw nsw i64 %291, 4
  %308 = icmp sgt i64 %291, %21
  br i1 %308, label %309, label %289
309:
  %310 = phi i64 [ %17, %4 ], [ %306, %289 ]
  %311 = phi i64 [ 0, %4 ], [ %307, %289 ]
  %312 = icmp slt i64 %311, %14
  br i1 %312, label %313, label %329
313:
  %314 = phi i64 [ %326, %313 ], [ %310, %309 ]
  %315 = phi i64 [ %327, %313 ], [ %311, %309 ]
  %316 = shl i64 %315, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %314, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %315, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %310, %309 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %341, %339
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %22, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %22, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %22, label %287
}
define internal fastcc void @12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = select i1 %54, i64 4, i64 255
  %56 = and i64 %55, %47
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %221
106:
  %107 = phi i64 [ %81, %252 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %254, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %162
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %185
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %191, 32
  %150 = and i64 %149, %145
  %151 = shl nuw nsw i64 %150, 3
  %152 = add i64 %148, %151
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = icmp eq i64 %154, 0
  br i1 %155, label %202, label %193
156:
  %157 = icmp eq i64 %187, %139
  br i1 %157, label %158, label %185
158:
  %159 = load i64, ptr %84, align 8
  %160 = add i64 %159, %86
  %161 = inttoptr i64 %160 to ptr
  br label %162
162:
  %163 = phi ptr [ %161, %158 ], [ %88, %131 ]
  %164 = atomicrmw add ptr %163, i64 1 acq_rel, align 8
  %165 = add nsw i64 %89, 1
  br label %204
166:
  %167 = add i64 %1, 88
  %168 = inttoptr i64 %167 to ptr
  store atomic i64 %219, ptr %168 release, align 8
  %169 = icmp sgt i64 %214, %89
  %170 = icmp sgt i64 %89, 12
  %171 = and i1 %170, %169
  br i1 %171, label %172, label %221
172:
  %173 = load i64, ptr %133, align 8
  %174 = shl i64 2048, %99
  %175 = add nsw i64 %173, %174
  %176 = add i64 %1, 152
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 8, %89
  %180 = add i64 %1, 160
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = inttoptr i64 %178 to ptr
  %184 = tail call i64 %183(i64 %175, i64 %179, i64 %182)
  br label %221
185:
  %186 = phi i64 [ 0, %141 ], [ %187, %156 ]
  %187 = add nuw nsw i64 %186, 1
  %188 = shl i64 %186, 3
  %189 = add i64 %137, %188
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = icmp eq i64 %191, 0
  br i1 %192, label %156, label %146
193:
  %194 = phi i64 [ %196, %193 ], [ %150, %146 ]
  %195 = add nuw nsw i64 %194, 1
  %196 = and i64 %195, %145
  %197 = shl i64 %196, 3
  %198 = add i64 %197, %148
  %199 = inttoptr i64 %198 to ptr
  %200 = load i64, ptr %199, align 8
  %201 = icmp eq i64 %200, 0
  br i1 %201, label %202, label %193
202:
  %203 = phi ptr [ %153, %146 ], [ %199, %193 ]
  store atomic i64 %191, ptr %203 release, align 8
  br label %156
204:
  %205 = phi i64 [ %165, %162 ], [ %219, %204 ]
  %206 = phi i64 [ %165, %162 ], [ %214, %204 ]
  %207 = phi i64 [ 0, %162 ], [ %208, %204 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = load i64, ptr %84, align 8
  %211 = add i64 %210, %209
  %212 = inttoptr i64 %211 to ptr
  %213 = load atomic i64, ptr %212 acquire, align 8
  %214 = tail call i64 @llvm.smin.i64(i64 %213, i64 %206)
  %215 = load i64, ptr %84, align 8
  %216 = add i64 %215, %209
  %217 = inttoptr i64 %216 to ptr
  %218 = load atomic i64, ptr %217 acquire, align 8
  %219 = tail call i64 @llvm.smax.i64(i64 %218, i64 %205)
  %220 = icmp eq i64 %208, 256
  br i1 %220, label %166, label %204
221:
  %222 = phi i64 [ %105, %102 ], [ %135, %166 ], [ %135, %172 ]
  %223 = phi ptr [ %104, %102 ], [ %133, %166 ], [ %133, %172 ]
  %224 = phi i64 [ %89, %102 ], [ %165, %166 ], [ %165, %172 ]
  %225 = load i64, ptr %91, align 8
  %226 = add nsw i64 %225, %93
  %227 = inttoptr i64 %226 to ptr
  store i64 %97, ptr %227, align 8
  %228 = load i64, ptr %223, align 8
  %229 = add nsw i64 %224, -8
  %230 = shl i64 %222, %229
  %231 = add nsw i64 %228, %230
  %232 = shl nuw i64 %6, 32
  %233 = or i64 %232, %81
  %234 = shl nsw i64 -1, %229
  %235 = xor i64 %234, -1
  %236 = lshr i64 %233, 32
  %237 = and i64 %236, %235
  %238 = shl nuw nsw i64 %237, 3
  %239 = add i64 %231, %238
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = icmp eq i64 %241, 0
  br i1 %242, label %252, label %243
243:
  %244 = phi i64 [ %246, %243 ], [ %237, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = and i64 %245, %235
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %231
  %249 = inttoptr i64 %248 to ptr
  %250 = load i64, ptr %249, align 8
  %251 = icmp eq i64 %250, 0
  br i1 %251, label %252, label %243
252:
  %253 = phi ptr [ %240, %221 ], [ %249, %243 ]
  store atomic i64 %233, ptr %253 release, align 8
  br label %106
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %106
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @hash_value(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = add i64 %0, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @10(ptr %4, i64 %0, i64 %1)
  %10 = load i64, ptr %4, align 8
  %11 = call fastcc i32 @8(ptr %5, ptr %6, i64 %0, i64 %10, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %51, label %79
13:
  %14 = icmp eq i64 %63, %54
  br i1 %14, label %23, label %60
15:
  %16 = load i64, ptr %59, align 8
  %17 = or i64 %16, 1
  store i64 %17, ptr %59, align 8
  %18 = load i32, ptr %66, align 4
  br label %19
19:
  %20 = phi i32 [ %18, %15 ], [ %67, %60 ]
  %21 = zext i32 %20 to i64
  %22 = xor i64 %61, %21
  br label %69
23:
  %24 = and i64 %77, 2147483647
  %25 = xor i64 %24, 2147483647
  store i64 %9, ptr %8, align 8
  %26 = icmp samesign ult i64 %25, 1073741824
  br i1 %26, label %27, label %31
27:
  %28 = phi i64 [ 0, %56 ], [ %25, %23 ]
  %29 = shl nuw nsw i64 %28, 1
  %30 = or disjoint i64 %29, 1
  br label %79
31:
  %32 = trunc nuw nsw i64 %25 to i32
  %33 = inttoptr i64 %9 to ptr
  store i32 %32, ptr %33, align 4
  store i64 %9, ptr %8, align 8
  %34 = load i64, ptr %59, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %36, label %79
36:
  %37 = add i64 %0, 32
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = add i64 %39, 200
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %42, i64 %9, i64 1)
  %43 = load i64, ptr %3, align 8
  %44 = icmp sgt i64 %43, -1
  br i1 %44, label %45, label %48
45:
  %46 = shl i64 %43, 8
  %47 = or disjoint i64 %46, 10
  br label %79
48:
  %49 = load i64, ptr %59, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %59, align 8
  br label %79
51:
  %52 = load i64, ptr %8, align 8
  %53 = sub nsw i64 %52, %9
  %54 = ashr i64 %53, 2
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %56, label %57
56:
  store i64 %9, ptr %8, align 8
  br label %27
57:
  %58 = add i64 %0, 40
  %59 = inttoptr i64 %58 to ptr
  br label %60
60:
  %61 = phi i64 [ 4294967295, %57 ], [ %77, %13 ]
  %62 = phi i64 [ 0, %57 ], [ %63, %13 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = shl i64 %62, 2
  %65 = add i64 %64, %9
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = icmp ugt i32 %67, 127
  br i1 %68, label %15, label %19
69:
  %70 = phi i64 [ %22, %19 ], [ %77, %69 ]
  %71 = phi i64 [ 8, %19 ], [ %72, %69 ]
  %72 = add nsw i64 %71, -1
  %73 = lshr i64 %70, 1
  %74 = and i64 %70, 1
  %75 = icmp eq i64 %74, 0
  %76 = select i1 %75, i64 0, i64 3988292384
  %77 = xor i64 %76, %73
  %78 = icmp samesign ugt i64 %71, 1
  br i1 %78, label %69, label %13
79:
  %80 = phi i64 [ undef, %2 ], [ %30, %27 ], [ 0, %31 ], [ %47, %45 ], [ 0, %48 ]
  ret i64 %80
}
define i64 @push_code_points(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 6
  br i1 %7, label %8, label %29
8:
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 208
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ashr i64 %1, 8
  %16 = xor i64 %15, -1
  %17 = shl nsw i64 %16, 3
  %18 = add i64 %14, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, 40
  %22 = add i64 %20, 36
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = zext nneg i32 %24 to i64
  %26 = icmp ult i32 %24, 16777217
  br i1 %26, label %27, label %29
27:
  %28 = icmp eq i32 %24, 0
  br i1 %28, label %47, label %34
29:
  %30 = add i64 %0, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = or i64 %32, 1
  store i64 %33, ptr %31, align 8
  br label %47
34:
  %35 = phi i64 [ %45, %34 ], [ %5, %27 ]
  %36 = phi i64 [ %37, %34 ], [ 0, %27 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 2
  %39 = add i64 %21, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = shl i32 %41, 1
  %43 = or disjoint i32 %42, 1
  %44 = inttoptr i64 %35 to ptr
  store i32 %43, ptr %44, align 4
  %45 = add nsw i64 %35, 4
  store i64 %45, ptr %4, align 8
  %46 = icmp eq i64 %37, %25
  br i1 %46, label %47, label %34
47:
  ret i64 %5
}
define i64 @join_code_points(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 48
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  br i1 %10, label %13, label %24
13:
  %14 = load i64, ptr %12, align 8
  %15 = shl nsw i64 %1, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = icmp eq i32 %19, 0
  br i1 %21, label %24, label %22
22:
  %23 = add i64 %15, 8
  br label %52
24:
  %25 = phi i64 [ %6, %13 ], [ %6, %2 ], [ %64, %52 ]
  %26 = load i64, ptr %12, align 8
  %27 = add i64 %26, 192
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %33
31:
  store i64 1, ptr %28, align 8
  %32 = load i64, ptr %5, align 8
  br label %33
33:
  %34 = phi i64 [ %32, %31 ], [ %25, %24 ]
  store i64 %6, ptr %5, align 8
  %35 = load i64, ptr %8, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %66
37:
  %38 = sub nsw i64 %34, %6
  %39 = ashr i64 %38, 2
  %40 = load i64, ptr %12, align 8
  %41 = add i64 %40, 208
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %43, i64 %6, i64 %39)
  %44 = load i64, ptr %3, align 8
  %45 = icmp sgt i64 %44, -1
  br i1 %45, label %46, label %49
46:
  %47 = shl i64 %44, 8
  %48 = or disjoint i64 %47, 6
  br label %66
49:
  %50 = load i64, ptr %8, align 8
  %51 = or i64 %50, 1
  store i64 %51, ptr %8, align 8
  br label %66
52:
  %53 = phi i64 [ %6, %22 ], [ %64, %52 ]
  %54 = phi i64 [ 0, %22 ], [ %55, %52 ]
  %55 = add nuw nsw i64 %54, 1
  %56 = shl i64 %54, 2
  %57 = load i64, ptr %12, align 8
  %58 = add i64 %23, %56
  %59 = add i64 %58, %57
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = lshr i32 %61, 1
  %63 = inttoptr i64 %53 to ptr
  store i32 %62, ptr %63, align 4
  %64 = add nsw i64 %53, 4
  store i64 %64, ptr %5, align 8
  %65 = icmp eq i64 %55, %20
  br i1 %65, label %24, label %52
66:
  %67 = phi i64 [ 0, %33 ], [ %48, %46 ], [ 0, %49 ]
  ret i64 %67
}
define i64 @to_json(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %1, i64 1)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %46, label %62
11:
  %12 = load i64, ptr %53, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %53, align 8
  br label %14
14:
  %15 = icmp eq i64 %56, %49
  br i1 %15, label %16, label %54
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %19, 192
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %24, label %25
24:
  store i64 1, ptr %21, align 8
  br label %25
25:
  %26 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %62
31:
  %32 = sub nsw i64 %26, %8
  %33 = ashr i64 %32, 2
  %34 = load i64, ptr %18, align 8
  %35 = add i64 %34, 208
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %37, i64 %8, i64 %33)
  %38 = load i64, ptr %3, align 8
  %39 = icmp sgt i64 %38, -1
  br i1 %39, label %40, label %43
40:
  %41 = shl i64 %38, 8
  %42 = or disjoint i64 %41, 6
  br label %62
43:
  %44 = load i64, ptr %28, align 8
  %45 = or i64 %44, 1
  store i64 %45, ptr %28, align 8
  br label %62
46:
  %47 = load i64, ptr %7, align 8
  %48 = sub nsw i64 %47, %8
  %49 = ashr i64 %48, 2
  %50 = icmp slt i64 %49, 1
  br i1 %50, label %16, label %51
51:
  %52 = add i64 %0, 40
  %53 = inttoptr i64 %52 to ptr
  br label %54
54:
  %55 = phi i64 [ 0, %51 ], [ %56, %14 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = icmp ult i32 %60, 32
  br i1 %61, label %11, label %14
62:
  %63 = phi i64 [ undef, %2 ], [ 0, %25 ], [ %42, %40 ], [ 0, %43 ]
  ret i64 %63
}
define i64 @write_lines(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %0, 112
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %14 = ptrtoint ptr %13 to i64
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 168
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = sub nsw i64 %14, %20
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = load i64, ptr %12, align 8
  %25 = icmp slt i64 %2, 1
  br i1 %25, label %26, label %32
26:
  %27 = phi i64 [ %24, %3 ], [ %45, %41 ]
  store i64 %24, ptr %12, align 8
  %28 = load i64, ptr %7, align 8
  %29 = icmp eq i64 %28, 0
  %30 = sub nsw i64 %27, %24
  %31 = select i1 %29, i64 %30, i64 0
  br label %47
32:
  %33 = phi i64 [ %42, %41 ], [ 0, %3 ]
  %34 = shl i64 %33, 2
  %35 = add i64 %34, %1
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = zext i32 %37 to i64
  %39 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %38, i64 0)
  %40 = icmp eq i32 %39, 0
  br i1 %40, label %41, label %47
41:
  %42 = add nuw nsw i64 %33, 1
  %43 = load i64, ptr %12, align 8
  %44 = inttoptr i64 %43 to ptr
  store i32 10, ptr %44, align 4
  %45 = add nsw i64 %43, 4
  store i64 %45, ptr %12, align 8
  %46 = icmp eq i64 %2, %42
  br i1 %46, label %26, label %32
47:
  %48 = phi i64 [ %31, %26 ], [ undef, %32 ]
  ret i64 %48
}
define i64 @print_line(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %45, label %52
13:
  %14 = phi i64 [ %19, %13 ], [ %48, %47 ]
  %15 = phi i64 [ %20, %13 ], [ 8224, %47 ]
  %16 = trunc nuw nsw i64 %15 to i32
  %17 = and i32 %16, 255
  %18 = inttoptr i64 %14 to ptr
  store i32 %17, ptr %18, align 4
  %19 = add nsw i64 %14, 4
  store i64 %19, ptr %9, align 8
  %20 = lshr i64 %15, 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %49, label %13
22:
  %23 = add i64 %0, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %43
27:
  %28 = add i64 %0, 288
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = icmp eq i64 %30, 0
  br i1 %31, label %33, label %32
32:
  store i64 8, ptr %24, align 8
  br label %43
33:
  %34 = add i64 %0, 32
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %36, 216
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = load i64, ptr %9, align 8
  %41 = inttoptr i64 %39 to ptr
  %42 = tail call i64 %41(i64 %10, i64 %40)
  br label %43
43:
  store i64 %10, ptr %9, align 8
  %44 = select i1 %46, i64 258, i64 %2
  br label %52
45:
  %46 = icmp eq i64 %2, 0
  br i1 %46, label %22, label %47
47:
  %48 = load i64, ptr %9, align 8
  br label %13
49:
  %50 = call fastcc i32 @8(ptr %6, ptr %7, i64 %0, i64 %2, i64 0)
  %51 = icmp eq i32 %50, 0
  br i1 %51, label %22, label %52
52:
  %53 = phi i64 [ %44, %43 ], [ undef, %3 ], [ undef, %49 ]
  ret i64 %53
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.abs.i64(i64, i1 immarg)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
